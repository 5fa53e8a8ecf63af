package coffer.node.storage.write;

import coffer.node.storage.SharedArray;
import coffer.node.storage.piece.PieceStep;
import coffer.node.storage.piece.PieceWriter;
import coffer.node.storage.piece.PlacedPiece;
import coffer.node.storage.quorum.QuorumWrite;
import coffer.node.storage.quorum.WriteEvent;
import coffer.node.storage.quorum.WriteState;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The striping of copies: each chunk is a stripe, and goes to every piece as it is. It keeps no
 * chunk, so an append completes only when its chunk is settled.
 */
final class CopyStriping implements Striping {
  private final QuorumWriter writer;
  private final OptionalLong storedBytes;

  /** The appends that the caller still waits for, in order. */
  private final Deque<CompletableFuture<Void>> waiting = new ArrayDeque<>();

  private int chunks;
  private long bytes;
  private boolean ended;

  /**
   * @param storedBytes the whole length, if known. Then the last chunk also ends the copies
   */
  CopyStriping(QuorumWriter writer, OptionalLong storedBytes) {
    this.writer = writer;
    this.storedBytes = storedBytes;
  }

  @Override
  public void append(SharedArray chunk, CompletableFuture<Void> accepted) {
    waiting.add(accepted);
    chunks++;
    bytes += chunk.length;
    if (ended) {
      throw new IllegalArgumentException("a chunk after the end of blob " + writer.blobId());
    }
    send(PieceStep.of(chunk, bytes >= storedBytes.orElse(Long.MAX_VALUE)));
    chunk.release();
  }

  @Override
  public void end() {
    if (!ended) {
      send(PieceStep.END);
    }
  }

  private void send(PieceStep step) {
    ended = step.last();
    writer.send(_ -> step, new WriteEvent.Sent(chunks, ended));
  }

  @Override
  public void advanced(QuorumWrite write) {
    int unsettled = write.state() instanceof WriteState.Open ? chunks - write.settled() : 0;
    while (waiting.size() > unsettled) {
      if (write.state() instanceof WriteState.Broken broken) {
        waiting.remove().completeExceptionally(broken.error());
      } else {
        waiting.remove().complete(null);
      }
    }
  }

  @Override
  public CompletionStage<BlobRemains> remains(Map<PlacedPiece, PieceWriter> flushed) {
    end();
    return CompletableFuture.completedFuture(chunk -> read(flushed.values(), chunk));
  }

  private static CompletionStage<List<byte[]>> read(Collection<PieceWriter> copies, int chunk) {
    CompletionStage<byte[]> read =
        CompletableFuture.failedFuture(new StoreException(Failure.UNAVAILABLE));
    for (var copy : copies) {
      read = read.exceptionallyCompose(_ -> copy.read(chunk));
    }
    return read.thenApply(List::of);
  }
}
