/**
 * The quarantine of blobs that no row names, between finding and deleting them. Begin with {@link
 * coffer.node.quarantine.Quarantine}; {@link coffer.node.quarantine.QuarantineList} decides.
 */
@NullMarked
package coffer.node.quarantine;

import org.jspecify.annotations.NullMarked;
