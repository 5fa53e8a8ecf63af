/**
 * The deletion of blobs that no row names.
 *
 * <h2>The fault</h2>
 *
 * <p>A crash between a write and its commit leaves a blob behind, and so does a drive that was away
 * while objects were deleted. Such blobs would fill the disk. But a blob also looks unreferenced
 * while its commit is under way, and when the index has lost rows or was put back to an older copy.
 * A node that believed its index at once would then delete the only data from which the objects can
 * be recovered.
 *
 * <h2>Invariants</h2>
 *
 * <ol>
 *   <li>A blob enters the quarantine only when no write can still commit it ({@code LeftBehind}).
 *   <li>It stays where it is for the whole period, and leaves the quarantine when a sweep finds a
 *       row that names it. Only the node's uptime counts, so a clock that jumps shortens nothing
 *       ({@link QuarantineList}).
 *   <li>If more blobs are unreferenced than interrupted writes explain, none is deleted until rows
 *       name them again or an operator resumes the sweep ({@link QuarantineList}).
 *   <li>Right before a deletion, the node catches up with its leaders and scans the rows
 *       themselves, because the list of blobs is only derived from them ({@link Quarantine}).
 *   <li>No sweep begins while the list or the catalogue is incomplete, and nothing is deleted while
 *       a backup or restore runs ({@link Sweep}).
 *   <li>A blob is unreferenced only if every group that may place blobs here denies it. For a group
 *       without a replica on this node, {@link coffer.node.peer.partition.remote} says which
 *       answers count.
 * </ol>
 *
 * <p>{@code Quarantine.requireServed} checks the second and third again before each deletion.
 *
 * <p>Begin with {@link Sweep}, which decides when to search, then {@link Quarantine}. {@link
 * QuarantineList} has the rules, and {@code KeptQuarantine} keeps it over restarts.
 */
@NullMarked
package coffer.node.storage.quarantine;

import org.jspecify.annotations.NullMarked;
