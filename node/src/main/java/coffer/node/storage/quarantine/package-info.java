/**
 * The deletion of blobs that no row names. {@link coffer.node.storage.quarantine.Sweep} looks for
 * them, {@link coffer.node.storage.quarantine.Quarantine} keeps them for a period before it deletes
 * them, and {@link coffer.node.storage.quarantine.QuarantineList} decides.
 */
@NullMarked
package coffer.node.storage.quarantine;

import org.jspecify.annotations.NullMarked;
