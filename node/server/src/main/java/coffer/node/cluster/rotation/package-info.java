/**
 * The rotation of the passphrase and of the root key. Begin with {@link
 * coffer.node.cluster.rotation.KeyReplacement}, the command that switches a stopped node to a new
 * key. {@link coffer.node.cluster.rotation.FolderRotation} has the steps that need a stopped node,
 * {@link coffer.node.cluster.rotation.RotationWatch} those that the nodes of a cluster take
 * together.
 */
@NullMarked
package coffer.node.cluster.rotation;

import org.jspecify.annotations.NullMarked;
