package coffer.node.storage.disk;

import coffer.node.peer.partition.Catalogue;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.ReadTarget;
import coffer.node.storage.ShardSums;
import coffer.node.storage.Spool;
import coffer.node.storage.StoredRange;
import coffer.node.storage.Violations;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The encrypted blobs on this node's own disk. No method blocks; stages fail with {@link
 * coffer.node.storage.ChunkStoreException}. A blob id is the text of a {@link
 * coffer.node.peer.placement.PieceId}, and stands for that piece alone unless a method says
 * otherwise; anything else is an IllegalArgumentException.
 */
public interface LocalBlobs {

  /**
   * Starts a blob with a new id from {@link #newBlobId}; nothing is written before its first chunk.
   * While it is being written, a second writer is refused as BUSY, and abandoning that one changes
   * nothing.
   *
   * @param storedBytes the whole length; empty only for ids made for an unknown one
   */
  BlobWriter begin(String blobId, OptionalLong storedBytes);

  /**
   * As {@link #begin}, for an id of another node. If a complete replica was fetched from others
   * meanwhile, it is kept, whatever the writer does.
   */
  BlobWriter receive(String blobId, OptionalLong storedBytes);

  /**
   * As {@link #begin}, for a blob with an incomplete or damaged replica here: the new one replaces
   * it. A large blob becomes visible only when {@link BlobWriter#finish} completes.
   */
  BlobWriter replace(String blobId, OptionalLong storedBytes);

  /**
   * As {@link #replace(String, OptionalLong)}.
   *
   * @param surplus siblings that are about to be deleted; their drives serve if no other is free
   */
  default BlobWriter replace(String pieceId, OptionalLong storedBytes, Set<String> surplus) {
    return replace(pieceId, storedBytes);
  }

  /** Starts a temporary file; nothing is written before its first bytes. */
  default Spool spool() {
    var unknown = OptionalLong.empty();
    return new Spool(() -> begin(newBlobId(unknown), unknown));
  }

  /**
   * Creates an id.
   *
   * @param storedBytes the whole length, if known; it selects the storage layout
   */
  String newBlobId(OptionalLong storedBytes);

  /**
   * Reads one chunk. Fails with CLOSED rather than wait for a drive that lags behind the others.
   *
   * @return the stored bytes, unless the disk has changed them; the receiver owns the array
   */
  CompletionStage<byte[]> read(String blobId, int chunk);

  /** As {@link #read}, into an array that is used again. */
  CompletionStage<byte[]> read(String blobId, int chunk, ReadTarget into);

  /** As {@link #read}, for some bytes of one chunk. */
  default CompletionStage<byte[]> readRange(String blobId, StoredRange range) {
    return read(blobId, range.firstChunk()).thenApply(range::copyFrom);
  }

  /** As {@link coffer.node.storage.BlobReader#readCached}. */
  boolean readCached(String blobId, long from, byte[] into, int length);

  /**
   * As {@link #read}; waits for any drive, and fails with DAMAGED when the disk has changed the
   * bytes.
   */
  CompletionStage<byte[]> readVerified(String blobId, int chunk);

  /** Number of chunks of each blob: 0 when it is missing or incomplete here. */
  CompletionStage<int[]> held(List<String> blobIds);

  /** The complete pieces of these blobs that are here, in any order. Fails rather than omit one. */
  CompletionStage<List<HeldBlob>> pieces(List<String> blobIds);

  /** Whether {@link #pieces} can differ from {@link #piecesInService}. Never blocks. */
  default boolean hasReadOnlyDrives() {
    return false;
  }

  /**
   * Whether {@link #held} may count pieces whose flush has failed. That happens on a node with one
   * drive, which stays in service during a write fault. Never blocks.
   */
  default boolean mayHoldUnflushed() {
    return false;
  }

  /** As {@link #pieces}, without those on read-only drives, which do not count as redundancy. */
  default CompletionStage<List<HeldBlob>> piecesInService(List<String> blobIds) {
    return pieces(blobIds);
  }

  /** The sums in the footer of a shard. */
  CompletionStage<ShardSums> sums(String shardId);

  /** Deletes exactly these pieces; ignores unknown ones. */
  CompletionStage<Void> delete(List<String> blobIds);

  /** Deletes all pieces of these blobs; ignores unknown ones. */
  CompletionStage<Void> deleteAll(List<String> blobIds);

  /** Number of drives that take writes now, and so of the siblings that have room here. */
  default int drives() {
    return 1;
  }

  /** The names of the drives that would take writes if they had room; none for a single drive. */
  default List<String> fullDrives() {
    return List.of();
  }

  /**
   * Number of drives that take writes now, and have no sibling of the piece but those in {@code
   * surplus}. Blocks.
   */
  default int vacancies(String pieceId, Set<String> surplus) {
    return drives();
  }

  /**
   * Number of drives that may hold pieces and cannot be read now. No answer includes their pieces.
   */
  default int drivesAbsent() {
    return 0;
  }

  /**
   * Adds a listener for drives that enter or leave service. It is called on any thread, and must
   * not block.
   */
  default void onServiceChange(Runnable listener) {}

  /** Adds a listener for pieces that a move between drives found damaged. It must not block. */
  default void onDamage(Consumer<String> listener) {}

  /**
   * The node's record of violated invariants. A store that is not a node's whole storage has none,
   * so its violations are only logged and refused.
   */
  default Violations violations() {
    return new Violations();
  }

  /** The blobs here. */
  Catalogue catalogue();

  /** Whether the piece is being written here; for the id of a blob, any of its pieces. */
  boolean isOpen(String blobId);

  /**
   * False only if no upload or restore has begun the blob since this store was opened. A repair or
   * move does not count: no row is waiting for it.
   */
  default boolean mayBeNew(String blobId) {
    return true;
  }

  /** Fails with FULL when the disk has no room for so many bytes. */
  void requireRoom(long bytes);

  /** Whether the disk will soon have no room for writes, unless something is deleted. */
  boolean isRoomScarce();

  /** The creation time of an id, by the clock of the node that created it, in ms since 1970. */
  static long millisOf(String blobId) {
    return BlobId.parse(blobId).millis();
  }
}
