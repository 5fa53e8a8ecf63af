package coffer.node.object;

import coffer.kms.envelope.Segments;
import coffer.node.storage.BlobStore;
import coffer.store.object.TransferPace;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The position of one read in the parts of an object, and the memory that it holds.
 *
 * <p>For a fast client it has a reservation, and reads whole chunks ahead. For a slow one it has
 * none: it reads a few segments when the client asks for them, and keeps only its position and its
 * cipher in between. It can change between the two at any byte.
 *
 * <p>Not thread-safe. After {@link #fill}, the next call must wait for its stage, except for a last
 * {@link #release} after which the executor of that call runs nothing.
 */
final class Download {
  /** The chunk that is being sent, and those that are read ahead. */
  static final long HELD_BYTES_MAX = (BlobReads.CHUNKS_AHEAD + 1L) * BlobStore.CHUNK_BYTES;

  private static final int DECRYPTED_BYTES_MAX = 256 << 10;
  private static final ByteString EMPTY = ByteString.emptyByteString();

  /** A part whose key has been unwrapped. */
  sealed interface Part {
    /** One or more parts from the index, with all that their slices cover. */
    record Decrypted(ByteString plain) implements Part {}

    record Stored(Slice slice, BlobReads reads) implements Part {}
  }

  private final DownloadParts parts;
  private final StreamBufferBudget memory;
  private final long reservedBytes;
  private final TransferPace pace;
  private final Executor threads;
  private boolean reserved = true;
  private PlaintextArrays arrays = new PlaintextArrays();

  /** What has not been taken of the current part. */
  private @Nullable Part part;

  private final long length;
  private long position;

  /** The plaintext of the start of {@link #part}. */
  private ByteString ready = EMPTY;

  /**
   * @param reservedBytes what the caller has reserved of the memory for this download
   * @param threads run a read that has waited for memory
   */
  Download(
      DownloadParts parts,
      long length,
      StreamBufferBudget memory,
      long reservedBytes,
      TransferPace pace,
      Executor threads) {
    this.parts = parts;
    this.length = length;
    this.memory = memory;
    this.reservedBytes = reservedBytes;
    this.pace = pace;
    this.threads = threads;
  }

  /**
   * Returns a stage whose dependents run at once if it is complete, and otherwise on the executor.
   */
  static <T extends @Nullable Object> CompletableFuture<T> continueOn(
      Executor executor, CompletionStage<T> stage) {
    var future = stage.toCompletableFuture();
    return future.isDone() ? future : future.whenCompleteAsync((_, _) -> {}, executor);
  }

  /**
   * Completes when {@link #take} has bytes.
   *
   * @param caller runs the work that follows a wait, on the thread that makes all other calls
   */
  CompletableFuture<Void> fill(Executor caller) {
    if (!ready.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    var opened =
        part == null
            ? continueOn(caller, nextPart(caller))
            : CompletableFuture.completedFuture(part);
    return opened
        .thenCompose(current -> continueOn(caller, read(current, caller)))
        .thenAccept(plain -> ready = plain);
  }

  /** The first part is short, since it may wait for the stream to begin. */
  private CompletionStage<Part> nextPart(Executor caller) {
    int bytesMax =
        position == 0 ? Segments.PLAIN_BYTES : Math.min(pace.pieceBytes(), DECRYPTED_BYTES_MAX);
    return parts.next(bytesMax, reservedBytes > 0 && isFast(), caller);
  }

  private boolean isFast() {
    boolean fast = !pace.isSlow() && (reserved || memory.reserveNow(reservedBytes));
    reserved |= fast;
    return fast;
  }

  private CompletionStage<ByteString> read(Part current, Executor caller) {
    part = current;
    return switch (current) {
      case Part.Decrypted(var plain) -> CompletableFuture.completedFuture(plain);
      case Part.Stored(var rest, var reads) -> read(rest, reads, caller);
    };
  }

  private CompletionStage<ByteString> read(Slice rest, BlobReads reads, Executor caller) {
    boolean fast = isFast();
    if (!fast) {
      reads.dropReadAhead();
    }
    var piece = reads.head(rest, pace.pieceBytes());
    var cached = reads.readCached(piece, arrays::take);
    if (!cached.isEmpty()) {
      return CompletableFuture.completedFuture(cached);
    }
    if (reserved) {
      return fast ? reads.readChunk(rest, arrays::take, caller) : reads.readSegments(piece);
    }
    // The memory covers the whole chunk, which is read if the segments are damaged.
    return continueOn(threads, memory.reserveInProgress(BlobStore.CHUNK_BYTES))
        .thenCompose(_ -> reads.readSegments(piece))
        .whenComplete((_, _) -> memory.release(BlobStore.CHUNK_BYTES));
  }

  /** The number of bytes that {@link #fill} has read and that have not been taken. */
  int readyBytes() {
    return ready.size();
  }

  /** Returns the next bytes, at most as many as the client should get at a time. */
  ByteString take() {
    var taken = ready.take(pace.pieceBytes());
    ready = taken.size() == ready.size() ? EMPTY : ready.drop(taken.size());
    position += taken.size();
    part =
        switch (part) {
          case Part.Decrypted(var plain) when plain.size() > taken.size() ->
              new Part.Decrypted(plain.drop(taken.size()));
          case Part.Stored(var rest, var reads) when rest.length() > taken.size() ->
              new Part.Stored(rest.drop(taken.size()), reads);
          case null, default -> null;
        };
    if (!reserved || pace.isSlow()) {
      release();
    } else if (ready.isEmpty() && !isComplete()) {
      pace.whenSent(taken, arrays.receipt());
    }
    return taken;
  }

  boolean isComplete() {
    return position == length;
  }

  /** Gives all memory back. What was read and not taken is read again if the download goes on. */
  void release() {
    ready = EMPTY;
    arrays = new PlaintextArrays();
    parts.dropReadAhead();
    if (part instanceof Part.Stored(_, var reads)) {
      reads.dropReadAhead();
    }
    if (reserved) {
      reserved = false;
      memory.release(reservedBytes);
    }
  }
}
