@NullMarked
package coffer.node.cluster.check;

import org.jspecify.annotations.NullMarked;
