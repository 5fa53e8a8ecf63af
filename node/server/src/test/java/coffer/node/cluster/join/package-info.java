@NullMarked
package coffer.node.cluster.join;

import org.jspecify.annotations.NullMarked;
