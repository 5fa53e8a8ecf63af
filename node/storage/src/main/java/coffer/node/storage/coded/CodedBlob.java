package coffer.node.storage.coded;

import coffer.node.peer.placement.Code;
import coffer.node.storage.BlobStore;
import coffer.node.storage.ShardSums;
import coffer.node.storage.SharedArray;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.erasure.Stripes;
import coffer.node.storage.replica.PieceWriters;
import coffer.node.storage.replica.QuorumWriter;
import coffer.node.storage.replica.Stragglers;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.time.Duration;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The writer of a blob as shards. A chunk that is known to be a whole cell is sent at once, and
 * parity follows when its stripe is complete. Chunks of the next stripe are accepted as the cells
 * of this one are confirmed, so that the writer holds about k+m cells.
 *
 * <h2>States</h2>
 *
 * <p>No single field holds the state. It follows from the futures {@code underWay} and {@code
 * durable} of {@link ShardLanes}, and changes only in the blob's {@link Turns}.
 *
 * <ul>
 *   <li><b>Starting:</b> no quorum has confirmed the first stripe yet, so all accepted chunks are
 *       still on this node.
 *   <li><b>Under way:</b> a quorum has confirmed the first stripe, or has flushed it if it is the
 *       only one. From now on, earlier stripes exist only in the shards.
 *   <li><b>Durable:</b> a quorum of shards is flushed, and {@link #finish} succeeds.
 *   <li><b>Quorum lost:</b> appends and {@link #finish} fail. {@link #remains} offers the accepted
 *       chunks to {@link RestartingBlob}, which abandons this writer when it has copied them.
 *   <li><b>Failed:</b> all shards are being deleted, finished or not, and the memory is given back.
 * </ul>
 *
 * <h2>Transitions</h2>
 *
 * <ul>
 *   <li>Starting to under way: a quorum confirms the first stripe.
 *   <li>Starting to quorum lost: too few shards are left, the first stripe does not reach its
 *       quorum in time, or a drive of a single node is full. The shards are deleted, and the
 *       remains are the chunks in memory.
 *   <li>Under way to durable: the last chunk has arrived, a quorum has flushed its shards, and the
 *       wait for slower shards is over. A blob of known length can get there before {@link #finish}
 *       is called.
 *   <li>Under way to quorum lost: too few shards are left. Those are finished where they are, and
 *       the remains are these shards and the chunks of the incomplete stripe. There are no remains
 *       if fewer than k shards can be finished, or if the blob is being restored: it would keep its
 *       id, and a row would name the short shards.
 *   <li>Under way to failed: a drive of a single node is full.
 *   <li>Any state to failed: the caller calls {@link #abandon}, a chunk has the wrong length, or
 *       the encoder, the spool or the reservation of memory fails. This includes a durable blob, so
 *       the caller must not abandon one that a row may name.
 * </ul>
 *
 * <p>Beside these states, {@link StripeIntake} may move the incomplete stripe to a spool while the
 * client is idle. If the blob loses its quorum during that time, its remains include the spool.
 */
final class CodedBlob implements QuorumWriter {
  /** The time between two polls of whether its nodes answer, and its client sends. */
  static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private static final int CHUNK = BlobStore.CHUNK_BYTES;

  private final String blobId;
  private final Code code;
  private final OptionalLong storedBytes;
  private final Executor coder;
  private final StripeEncoder encoder;
  private final Turns turns = new Turns(this::fail);
  private final ShardLanes lanes;
  private final StripeIntake intake;
  private final PieceWriters writers;
  private final Stragglers.Timer timer;
  private final CompletableFuture<Remains> remains = new CompletableFuture<>();

  /** The appends that the caller still waits for, in order. */
  private final Deque<Appended> held = new ArrayDeque<>();

  private List<SharedArray> gathered = new ArrayList<>();

  /** The chunks of the first stripe, from its encoding until the quorum has it. */
  private List<SharedArray> first = List.of();

  /** The work of the encoder, which must stay in order. */
  private CompletableFuture<Void> encoding = CompletableFuture.completedFuture(null);

  private long appended;
  private long bytes;
  private int encoded;
  private boolean ended;
  private boolean paused;

  private record Appended(int chunk, CompletableFuture<Void> accepted) {}

  /**
   * @param storedBytes the whole length, if known
   */
  CodedBlob(
      String blobId,
      OptionalLong storedBytes,
      ShardPlan plan,
      PieceWriters writers,
      CodedWrites.Parts parts) {
    this.blobId = blobId;
    this.storedBytes = storedBytes;
    this.writers = writers;
    code = plan.code();
    coder = parts.resources().coder();
    timer = parts.resources().timer();
    encoder = new StripeEncoder(blobId, code, parts.resources().buffers());
    var shardBytes =
        storedBytes.isPresent()
            ? OptionalLong.of(Stripes.of(blobId, code, storedBytes.getAsLong()).shardBytes())
            : OptionalLong.empty();
    long needed = code.width() * Math.min(shardBytes.orElse(CHUNK), CHUNK);
    var memory = parts.resources().writing();
    intake = new StripeIntake(new Input(), code.data(), memory, needed, writers.local(), turns);
    lanes =
        new ShardLanes(
            blobId,
            plan,
            shard -> writers.open(shard.node(), shard.piece(), shardBytes),
            parts,
            turns,
            this::accept);
    var _ = lanes.underWay.thenRun(this::forgetFirst);
    var _ = lanes.durable.whenComplete((_, failed) -> conclude(failed));
    pollLater();
  }

  private void forgetFirst() {
    first.forEach(SharedArray::release);
    first = List.of();
  }

  private void pollLater() {
    timer.unless(lanes.durable, POLL_INTERVAL.toNanos(), () -> turns.run(this::poll));
  }

  private void poll() {
    lanes.dropSilent(writers::reachable);
    if (!lanes.durable.isDone()) {
      if (waitsForClient()) {
        intake.foundIdle();
      }
      pollLater();
    }
  }

  private boolean waitsForClient() {
    return !ended && held.isEmpty() && encoded == bytes / stripeBytes() && lanes.isIdle();
  }

  @Override
  public void pause() {
    turns.run(
        () -> {
          paused = true;
          accept();
        });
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
    return append(new SharedArray(chunk, length, reuse));
  }

  @Override
  public CompletionStage<Void> append(SharedArray chunk) {
    var accepted = new CompletableFuture<Void>();
    turns.run(
        () -> {
          paused = false;
          appended += chunk.length;
          boolean last = appended >= storedBytes.orElse(Long.MAX_VALUE);
          intake.add(chunk, last, accepted);
        });
    return accepted;
  }

  /** What the intake sees of the blob. */
  private final class Input implements StripeIntake.Coder {
    @Override
    public void take(SharedArray chunk, CompletableFuture<Void> accepted) {
      held.add(new Appended(Math.toIntExact(bytes / CHUNK), accepted));
      gather(chunk);
      accept();
    }

    @Override
    public void end() {
      if (!ended) {
        if (storedBytes.isPresent() || bytes == 0) {
          throw new IllegalStateException("blob " + blobId + " lacks chunks");
        }
        ended = true;
        encode();
      }
    }

    @Override
    public List<SharedArray> suspend() {
      var chunks = gathered;
      gathered = new ArrayList<>();
      return chunks;
    }

    @Override
    public void resume(List<SharedArray> chunks) {
      gathered.addAll(chunks);
    }

    @Override
    public void fail(Throwable cause) {
      CodedBlob.this.fail(cause);
    }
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
    intake.stripeTaken();
    if (!chunks.isEmpty() && bytes <= stripeBytes()) {
      first = chunks.stream().map(SharedArray::share).toList();
    }
    long soFar = bytes;
    boolean last = ended;
    if (last && !chunks.isEmpty() && soFar <= stripeBytes()) {
      lanes.expectSingleStripe();
    }
    withEncoder(
        () -> {
          var cells = chunks.isEmpty() ? List.<SharedArray>of() : encoder.encode(chunks, soFar);
          var end = last ? Optional.of(encoder.sums(soFar)) : Optional.<ShardSums>empty();
          turns.run(() -> send(cells, end));
        });
  }

  private void withEncoder(Runnable work) {
    encoding = encoding.thenRunAsync(work, coder);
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
    if (paused && !lanes.durable.isDone() && waitsForClient()) {
      intake.rest();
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
          paused = false;
          intake.end();
        });
    return lanes.durable;
  }

  private void conclude(@Nullable Throwable failed) {
    if (failed == null) {
      intake.release();
    } else {
      intake.stop(failed);
      keepRemains(failed);
    }
    accept();
  }

  /** The memory stays reserved, for reading them back. */
  private void keepRemains(Throwable failed) {
    boolean underWay = !lanes.underWay.isCompletedExceptionally();
    // A short piece must never have the id that a row names.
    if (lanes.hasFailed() || (underWay && writers.restoring())) {
      remains.completeExceptionally(failed);
      return;
    }
    intake.unspool(unsent -> offerRemains(underWay, unsent));
  }

  /**
   * @param unsent the chunks that follow the gathered ones, and went straight to the spool
   */
  private void offerRemains(boolean underWay, List<SharedArray> unsent) {
    var rest =
        Stream.concat((first.isEmpty() ? gathered : first).stream(), unsent.stream())
            .map(SharedArray::exact)
            .toList();
    if (!underWay) {
      lanes.abandon();
      remains.complete(_ -> CompletableFuture.completedFuture(rest));
      return;
    }
    var stripes = Stripes.of(blobId, code, bytes - (long) gathered.size() * CHUNK);
    if (!ended) {
      var early = isSentEarly(bytes / stripeBytes()) ? gathered : List.<SharedArray>of();
      withEncoder(
          () -> {
            encoder.addUnencoded(early);
            var end = Optional.of(encoder.sums(stripes.blobBytes()));
            turns.run(() -> send(List.of(), end));
          });
    }
    var _ =
        lanes.decodable.whenComplete(
            (_, lost) -> {
              if (lost == null) {
                remains.complete(new ShardRemains(stripes, lanes.flushed, rest, coder));
              } else {
                remains.completeExceptionally(lost);
              }
            });
  }

  @Override
  public CompletionStage<Remains> remains() {
    return remains;
  }

  @Override
  public Flushed flushed() {
    return new Flushed(lanes.holders(), code.data());
  }

  @Override
  public void abandon() {
    turns.run(() -> fail(new StoreException(Failure.UNAVAILABLE)));
  }

  private void fail(Throwable cause) {
    var error = StorageFailures.of(cause);
    lanes.fail(error);
    remains.completeExceptionally(error);
    intake.release();
    accept();
  }
}
