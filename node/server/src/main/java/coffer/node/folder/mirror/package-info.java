/**
 * The mirrors of a standalone node's keys, log and index on its other drives, and the choice of the
 * folder that it runs from, its <em>home</em>.
 *
 * <h2>The fault</h2>
 *
 * <p>The index has the wrapped key of every object. If its drive fails, all blobs on the other
 * drives are useless, whatever their redundancy. Copies of the index bring a second fault. A drive
 * that was away, a restored snapshot or a clone looks like a sound store, but lacks later writes. A
 * node that started from it would lose them without a word, and then sweep their blobs.
 *
 * <p>A mirror that drops out cannot record that itself. So every drive holds a {@code Roster},
 * which names the folders that are <em>current</em>.
 *
 * <h2>Invariants</h2>
 *
 * <ol>
 *   <li>An acknowledged log entry is flushed in every current folder. A mirror that misses an entry
 *       leaves the roster before the entry is acknowledged ({@code Mirror}, {@code Rosters}).
 *   <li>The home is always current, and a drive's roster is replaced only by one with a higher
 *       epoch ({@code Rosters}, {@code RosterFile}).
 *   <li>A node starts only from a current folder, and only with half of the drives of the newest
 *       roster that it finds ({@code Choice}). Only an operator can accept less.
 *   <li>The host folder has each roster before a write relies on it, and drives that have missed
 *       one do not start without an operator ({@code HostRoster}, {@code Choice}).
 *   <li>With a stale host folder, two halves that run in turns can diverge. Once both histories are
 *       known, nothing is written or deleted until an operator keeps one ({@code Lineage}, {@code
 *       HistoryGuard}).
 *   <li>Damage is not passed on: tables are verified when they are copied, and a key file that is
 *       lost or changed counts as a failure of the home ({@code HomeWatch}).
 * </ol>
 *
 * <p>The drives also hold shares of a generated root key, by which they replace a lost host folder
 * ({@code KeyShareKeeper}, {@code StoppedShares}).
 *
 * <p>Begin with {@link coffer.node.folder.mirror.Home} for the start, and {@link
 * coffer.node.folder.mirror.Mirrors} for the running node.
 */
@NullMarked
package coffer.node.folder.mirror;

import org.jspecify.annotations.NullMarked;
