/**
 * A node of the cluster, and the {@code coffer} command. Its packages are layers; the architecture
 * page shows their order.
 */
@NullMarked
package coffer.node;

import org.jspecify.annotations.NullMarked;
