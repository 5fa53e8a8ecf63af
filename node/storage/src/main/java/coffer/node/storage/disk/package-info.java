/**
 * The pieces on one disk, and the recovery of that disk's store from crashes and damage.
 *
 * <p>The id of a blob says which of three ways, or <em>lanes</em>, stores it:
 *
 * <ul>
 *   <li>A large piece has a file of its own, outside RocksDB ({@code FileBlob}).
 *   <li>A small piece is <em>packed</em>. It is appended to a journal, where it is durable, and
 *       later moves to a RocksDB table that it shares with others ({@code PackedBlobs}). A row in
 *       RocksDB says which table that is.
 *   <li>A large blob of release 0.1.0 has RocksDB tables of its own ({@code LargeBlob}).
 * </ul>
 *
 * <p>The catalogue lists the pieces of all three lanes for the repair and the sweep.
 *
 * <h2>The fault</h2>
 *
 * <p>A power cut loses what was not flushed, and can come between any two steps of a move. After a
 * failed flush, the kernel may drop the data and let the next flush succeed. A disk fills up, turns
 * read-only, or returns other bytes than it was given. RocksDB can make such damage worse: it takes
 * a shortened log for a crash, and deletes the tables that a shortened manifest no longer names.
 * One bad sector could so cost every packed piece on the disk.
 *
 * <h2>Invariants</h2>
 *
 * <p>The numbers in parentheses are those of {@code docs/design/invariants.md}.
 *
 * <ol>
 *   <li>A piece is acknowledged only after a flush that succeeded at the first attempt (W1). After
 *       a failed chunk, a write can only be abandoned ({@code WriteStream}), and a packed write
 *       that spans a recovery fails ({@code PackedBlob}).
 *   <li>A piece has one writer at a time ({@code WriteStream}). If a store that takes writes has a
 *       complete replica when another node sends its first chunk, that replica stays, whatever the
 *       sender does ({@code IncomingBlob}, W5k).
 *   <li>A journal file or a shared table is dropped only when the table and the rows that replace
 *       it are durable ({@code JournalMover}, {@code TableCompaction}, W5h). A compaction keeps a
 *       table while a row refers to a chunk that it cannot read.
 *   <li>Blob files, journal records and the tables of chunks name their blobs. Rows and the
 *       catalogue can be derived from them, so damage to these costs no piece ({@code
 *       DatabaseSalvage}, W5).
 *   <li>RocksDB does not open for writing with a manifest or log that has lost records ({@code
 *       LogLengths}, {@code LogSync}).
 *   <li>A store that cannot write still serves reads, and recovers by itself ({@code
 *       StoreRecovery}, W5e).
 *   <li>A table or journal file that is given up because it cannot be read is kept for 30 days, and
 *       its pieces are taken back if it becomes readable ({@code SetAsideFiles}).
 *   <li>The catalogue gives no listing while it is incomplete, and a store that takes writes first
 *       audits it for the changes that a crash has left out ({@code StoredCatalogue}, G1a).
 *   <li>New pieces are refused while the disk still has a reserve for the databases ({@code
 *       FreeSpace}, W5c). Neither that reserve nor a full queue refuses a deletion.
 * </ol>
 *
 * <p>These are checked again at run time: the first and second by {@code CheckedBlob}, the third by
 * {@code SharedFileChecks}, the fourth by {@code SalvageCheck}, and the seventh by {@code
 * SetAsideCheck}.
 *
 * <p>A deletion is not flushed. After a crash the piece may be back, and the quarantine deletes it
 * again. Reads for clients skip the checksums of files and journal records, because the caller
 * authenticates the bytes. A caller without the key must use {@link LocalBlobs#readVerified}.
 *
 * <p>Begin with {@link LocalBlobs} for the contract and {@link Disk}, which implements it. {@code
 * StorageActor} schedules the calls, and {@code ChunkStore} carries them out. Then read {@code
 * PackedBlobs}, {@code JournalMover} and {@code StoreRecovery}.
 */
@NullMarked
package coffer.node.storage.disk;

import org.jspecify.annotations.NullMarked;
