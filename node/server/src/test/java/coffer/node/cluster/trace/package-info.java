@NullMarked
package coffer.node.cluster.trace;

import org.jspecify.annotations.NullMarked;
