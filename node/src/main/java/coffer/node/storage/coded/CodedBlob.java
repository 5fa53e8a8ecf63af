package coffer.node.storage.coded;

import coffer.node.peer.placement.Code;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.ShardSums;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.replica.PieceWriter;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The writer of a blob as shards. A chunk that is known to be a whole cell is sent at once, and
 * parity follows when its stripe is complete. Chunks of the next stripe are accepted as the cells
 * of this one are confirmed, so that the writer holds about k+m cells.
 */
final class CodedBlob implements BlobWriter {
  private static final int CHUNK = BlobStore.CHUNK_BYTES;

  private final String blobId;
  private final Code code;
  private final OptionalLong storedBytes;
  private final Executor coder;
  private final StripeEncoder encoder;
  private final Turns turns = new Turns(this::fail);
  private final ShardLanes lanes;

  /** The appends that the caller still waits for, in order. */
  private final Deque<Appended> held = new ArrayDeque<>();

  private List<SharedArray> gathered = new ArrayList<>();

  /** The work of the encoder, which must stay in order. */
  private CompletableFuture<Void> encoding = CompletableFuture.completedFuture(null);

  private long bytes;
  private int encoded;
  private boolean ended;

  private record Appended(int chunk, CompletableFuture<Void> accepted) {}

  /**
   * @param storedBytes the whole length, if known
   */
  CodedBlob(
      String blobId,
      OptionalLong storedBytes,
      ShardPlan plan,
      Function<PlacedPiece, PieceWriter> opener,
      CodedWrites.Parts parts) {
    this.blobId = blobId;
    this.storedBytes = storedBytes;
    code = plan.code();
    coder = parts.resources().coder();
    encoder = new StripeEncoder(code, parts.resources().buffers());
    lanes = new ShardLanes(blobId, plan, opener, parts, turns, this::accept);
    lanes.durable.whenComplete((nothing, failed) -> accept());
  }

  /** Completes when the quorum has confirmed the first stripe. */
  CompletionStage<Void> underWay() {
    return lanes.underWay;
  }

  /** Completes when the blob is durable, or has failed. */
  CompletionStage<Void> over() {
    return lanes.durable;
  }

  @Override
  public String blobId() {
    return blobId;
  }

  @Override
  public CompletionStage<Void> append(byte[] chunk, int length) {
    return append(chunk, length, unused -> {});
  }

  @Override
  public CompletionStage<Void> append(byte[] chunk, int length, Consumer<byte[]> reuse) {
    var accepted = new CompletableFuture<Void>();
    turns.run(
        () -> {
          held.add(new Appended(Math.toIntExact(bytes / CHUNK), accepted));
          if (!lanes.durable.isCompletedExceptionally()) {
            gather(new SharedArray(chunk, length, reuse));
          }
          accept();
        });
    return accepted;
  }

  private void gather(SharedArray chunk) {
    long most = Math.min(CHUNK, storedBytes.orElse(Long.MAX_VALUE) - bytes);
    boolean fits = storedBytes.isPresent() ? chunk.length == most : chunk.length <= most;
    if (ended || chunk.length <= 0 || !fits) {
      throw new IllegalArgumentException("not the next chunk of blob " + blobId);
    }
    if (isSentEarly(bytes / stripeBytes())) {
      lanes.send(gathered.size(), new ShardLane.Step(Optional.of(chunk.share()), Optional.empty()));
    }
    gathered.add(chunk);
    bytes += chunk.length;
    ended = chunk.length < CHUNK || bytes == storedBytes.orElse(-1);
    if (ended || gathered.size() == code.data()) {
      encode();
    }
  }

  /** Whether the chunks of a stripe are known to be its cells before it is complete. */
  private boolean isSentEarly(long stripe) {
    return (stripe + 1) * stripeBytes() <= storedBytes.orElse(0);
  }

  private long stripeBytes() {
    return (long) code.data() * CHUNK;
  }

  /** Has the gathered chunks encoded, if there are any, and sent; with the end if they are last. */
  private void encode() {
    var chunks = gathered;
    gathered = new ArrayList<>();
    long soFar = bytes;
    boolean last = ended;
    if (last && !chunks.isEmpty() && soFar <= stripeBytes()) {
      lanes.expectSingleStripe();
    }
    encoding =
        encoding.thenRunAsync(
            () -> {
              var cells = chunks.isEmpty() ? List.<SharedArray>of() : encoder.encode(chunks, soFar);
              var end = last ? Optional.of(encoder.sums(soFar)) : Optional.<ShardSums>empty();
              turns.run(() -> send(cells, end));
            },
            coder);
    encoding.whenComplete(
        (nothing, failed) -> {
          if (failed != null) {
            turns.run(() -> fail(failed));
          }
        });
  }

  private void send(List<SharedArray> cells, Optional<ShardSums> end) {
    boolean early = isSentEarly(encoded);
    for (int shard = 0; shard < code.width(); shard++) {
      var cell = cells.isEmpty() ? Optional.<SharedArray>empty() : Optional.of(cells.get(shard));
      if (early && shard < code.data()) {
        cell.ifPresent(SharedArray::release);
        cell = Optional.empty();
      }
      if (cell.isPresent() || end.isPresent()) {
        lanes.send(shard, new ShardLane.Step(cell, end));
      }
    }
    encoded++;
    accept();
  }

  /** Answers the appends for which there is room, or all if the blob is over. */
  private void accept() {
    while (!held.isEmpty() && (lanes.durable.isDone() || hasRoomAfter(held.getFirst().chunk))) {
      var accepted = held.removeFirst().accepted;
      if (lanes.durable.isCompletedExceptionally()) {
        accepted.completeExceptionally(lanes.durable.exceptionNow());
      } else {
        accepted.complete(null);
      }
    }
  }

  /** Depends only on earlier stripes, since the caller may wait before it completes this one. */
  private boolean hasRoomAfter(int chunk) {
    int stripe = chunk / code.data();
    int gathering = chunk % code.data() + 1;
    if (lanes.settled() >= stripe) {
      return true;
    }
    // All chunks of the first stripe are kept until it is settled, for the sake of copies.
    return stripe > 1
        && lanes.settled() == stripe - 1
        && encoded >= stripe
        && gathering < code.data()
        && gathering + lanes.unconfirmed(stripe - 1) <= code.width();
  }

  @Override
  public CompletionStage<Void> finish() {
    turns.run(
        () -> {
          if (!ended && !lanes.durable.isDone()) {
            if (storedBytes.isPresent() || bytes == 0) {
              throw new IllegalStateException("blob " + blobId + " lacks chunks");
            }
            ended = true;
            encode();
          }
        });
    return lanes.durable;
  }

  @Override
  public void abandon() {
    turns.run(() -> fail(new StoreException(Failure.UNAVAILABLE)));
  }

  private void fail(Throwable cause) {
    lanes.fail(StorageFailures.of(cause));
    accept();
  }
}
