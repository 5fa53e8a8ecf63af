/**
 * The placement of blobs on nodes: a pure function of the blob's id and the members of the cluster.
 * Begin with {@link coffer.node.peer.placement.Placement}.
 */
@NullMarked
package coffer.node.peer.placement;

import org.jspecify.annotations.NullMarked;
