/**
 * The placement of blobs on nodes, as pure functions. Begin with {@link
 * coffer.node.peer.placement.ClusterMap}, which answers from a {@link
 * coffer.node.peer.placement.Layout} or else by the hash of {@link
 * coffer.node.peer.placement.Placement}.
 */
@NullMarked
package coffer.node.peer.placement;

import org.jspecify.annotations.NullMarked;
