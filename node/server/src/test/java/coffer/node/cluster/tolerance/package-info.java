@NullMarked
package coffer.node.cluster.tolerance;

import org.jspecify.annotations.NullMarked;
