/**
 * The assembly of a node from its parts, standalone or clustered. Begin with {@link
 * coffer.node.start.Node}, then {@link coffer.node.start.ClientServices} and {@link
 * coffer.node.start.ClusterServices}.
 */
@NullMarked
package coffer.node.start;

import org.jspecify.annotations.NullMarked;
