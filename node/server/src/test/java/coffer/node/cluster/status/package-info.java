@NullMarked
package coffer.node.cluster.status;

import org.jspecify.annotations.NullMarked;
