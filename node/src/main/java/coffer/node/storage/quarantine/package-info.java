/**
 * The quarantine of blobs that no row names, between finding and deleting them. Begin with {@link
 * coffer.node.storage.quarantine.Quarantine}; {@link coffer.node.storage.quarantine.QuarantineList}
 * decides.
 */
@NullMarked
package coffer.node.storage.quarantine;

import org.jspecify.annotations.NullMarked;
