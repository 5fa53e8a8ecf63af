/**
 * The holds that keep garbage collection from deleting blobs while they are being read. Begin with
 * {@link coffer.node.object.hold.ReadHolds}, then {@link coffer.node.object.hold.ClusterHolds}.
 */
@NullMarked
package coffer.node.object.hold;

import org.jspecify.annotations.NullMarked;
