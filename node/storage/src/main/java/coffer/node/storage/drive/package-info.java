/**
 * The drives of a node as one store of pieces: their identity and health, the choice of a drive for
 * each piece, and the moves between drives.
 *
 * <h2>The fault</h2>
 *
 * <p>A drive rarely fails cleanly. It hangs, turns read-only, or is not mounted, which leaves an
 * empty folder on another disk. It comes back at another path, or a copy of it does. A node that
 * took the empty folder for the drive would fill the wrong disk, and one that waited for a hung
 * drive would stop serving the others. Placement can go wrong too. If two <em>siblings</em>, which
 * are copies of one blob or its shards of one code, share a drive, one failure takes both. And a
 * piece that moves between drives can be missed by a read, or outlive its deletion.
 *
 * <h2>Invariants</h2>
 *
 * <p>These hold for a node with several drives. On a node that runs with its data folder alone,
 * {@link Drives} passes most calls straight to that {@code Disk}. The numbers in parentheses are
 * those of {@code docs/design/invariants.md}.
 *
 * <ol>
 *   <li>A drive is recognized by its identity file, not by its path ({@code Recognition}). A known
 *       drive that is missing, empty or somebody else's is taken out of service, and gets no new
 *       store until an operator replaces it ({@code DriveWatch}, W11). A cluster node has two
 *       exceptions, since other nodes can refill it: the data folder's store is created at the
 *       start, and a store that is too damaged to open is renamed and created again.
 *   <li>A new drive gets pieces only after the list of drives that names it has been saved, so the
 *       next start knows where to look ({@code DriveList}).
 *   <li>A piece has one writer or mover at a time ({@code Claims}).
 *   <li>A write does not choose a drive that has a sibling, unless the repair names that sibling as
 *       surplus and no other drive is free ({@code DriveChooser}). If a crash or an absent drive
 *       has left siblings together, or one piece on two drives, a later pass resolves that ({@code
 *       Rebalancer}, W11a).
 *   <li>A move reads every chunk with its checksum. It deletes the source only when the new piece
 *       is durable and its drive is still in service. Of duplicates, one is read in full before the
 *       others are deleted ({@code PieceMoves}, {@code DriveChooser}).
 *   <li>A moved piece stays on its old drive until all reads and lookups have ended that began
 *       before it reached the new one, so none of them misses it ({@code Searches}, W11b).
 *   <li>A move does not bring a deleted piece back. It waits for the deletions that began before
 *       its claim, and later deletions mark that claim ({@code DriveChooser}).
 *   <li>A drive counts as drained only when it holds no piece and no mirror, and nothing is being
 *       written to it ({@code Rebalancer}, W11b).
 *   <li>A call that a drive does not answer fails after a bounded time ({@code OpenDrive}, W11c). A
 *       read reports a piece that may be on an absent drive as unavailable, not as missing ({@code
 *       PieceReads}). Lookups and the catalogue leave such a drive out, so their callers must ask
 *       {@link Drives#drivesAbsent} before they conclude that a piece is gone.
 *   <li>Once the drives are known to have two histories, new writes, moves and requests to delete
 *       are refused, and a running pass deletes nothing more ({@link DriveGuard}, W10a).
 * </ol>
 *
 * <p>{@code MoveChecks} checks the third, fourth and fifth before each move and each deletion of a
 * duplicate.
 *
 * <p>Begin with {@link Drives}, then {@code Drive} for the states of a drive and {@code
 * DriveList.start} for the start of a node. Writes go through {@code DriveChooser}, reads through
 * {@code PieceReads}, and moves through {@code Rebalancer} and {@code PieceMoves}.
 */
@NullMarked
package coffer.node.storage.drive;

import org.jspecify.annotations.NullMarked;
