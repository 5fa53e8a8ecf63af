/** Clusters on one machine, with a process per node, for {@code coffer cluster}. */
@NullMarked
package coffer.node.cluster.local;

import org.jspecify.annotations.NullMarked;
