/**
 * The blobs on one disk. Large ones have a file each. Small ones are written to a journal, and move
 * from there to RocksDB tables that they share.
 *
 * <h2>Invariants</h2>
 *
 * <ol>
 *   <li>A piece is acknowledged only after a flush that succeeded at the first attempt.
 *   <li>A journal file or table is dropped only when the rows that replace it are durable ({@code
 *       LogSync}).
 *   <li>Blob files, journal records and the tables of chunks name their blobs. Everything else can
 *       be derived from them, so damage to it costs no piece ({@code DatabaseSalvage}).
 *   <li>RocksDB does not open for writing with a manifest or log that has lost records ({@code
 *       LogLengths}).
 *   <li>A store that cannot write still reads, and recovers by itself ({@code StoreRecovery}).
 *   <li>A file is not deleted because a read of it has failed ({@code SetAsideFiles}).
 * </ol>
 *
 * <p>Begin with {@link coffer.node.storage.disk.LocalBlobs}, then {@link
 * coffer.node.storage.disk.ChunkStore} and {@link coffer.node.storage.disk.PackedBlobs}.
 */
@NullMarked
package coffer.node.storage.disk;

import org.jspecify.annotations.NullMarked;
