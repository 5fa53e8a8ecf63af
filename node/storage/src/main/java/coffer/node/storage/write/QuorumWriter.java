package coffer.node.storage.write;

import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.runtime.dispatch.SerialExecutor;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.SharedArray;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.TimeLimits;
import coffer.node.storage.piece.PieceStep;
import coffer.node.storage.piece.PieceWriter;
import coffer.node.storage.piece.PlacedPiece;
import coffer.node.storage.quorum.Backpressure;
import coffer.node.storage.quorum.PieceState;
import coffer.node.storage.quorum.QuorumWrite;
import coffer.node.storage.quorum.RestartPolicy;
import coffer.node.storage.quorum.WriteEffect;
import coffer.node.storage.quorum.WriteEvent;
import coffer.node.storage.quorum.WriteState;
import coffer.stage.Reason;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The writer of one blob, as copies or shards. It decides nothing itself: it tells its {@link
 * QuorumWrite} what has happened, and carries out the effects. If it loses its quorum, its stages
 * fail and it offers {@link #remains}, whose pieces stay until it is abandoned.
 *
 * <p>Any thread may call the methods of {@link BlobWriter}. All mutable state, also that of the
 * striping and the senders, belongs to the tasks of {@link #serial}.
 */
final class QuorumWriter implements BlobWriter {
  private static final Logger LOG = LoggerFactory.getLogger(QuorumWriter.class);

  /** The time between two looks at whether its nodes answer, and its client sends. */
  static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /**
   * How long the first stripe waits for its quorum once k shards have it. Less than the timeout of
   * a call, since copies need no drives that hang. Twice the time so far and that of a slow call
   * are added, since on a busy cluster copies would only be slower.
   */
  static final Duration FIRST_STRIPE_WAIT = Duration.ofSeconds(3);

  /** What the writers of all blobs share. */
  record Shared(
      LongSupplier nanoTime, TimeLimits timer, Stragglers stragglers, AvoidedNodes avoided) {}

  /** What one writer needs from outside. */
  interface Surroundings {
    /** Starts a piece. Nothing is sent yet. */
    PieceWriter open(PlacedPiece piece);

    boolean reachable(Member node);

    /**
     * Runs once, before the caller learns that the blob is durable. If it throws, the blob fails.
     *
     * @param ended completes when the pieces that trail the quorum have arrived or failed too
     */
    void acknowledging(FlushedPieces flushed, CompletionStage<FlushedPieces> ended);
  }

  final SerialExecutor serial = SerialExecutor.direct(this::fail);

  private final String blobId;
  private final RestartPolicy restart;
  private final Surroundings surroundings;
  private final Shared shared;
  private final Striping striping;
  private final long begunNanos;

  /** One for each of {@link QuorumWrite#pieces}. */
  private final List<PieceSender> senders = new ArrayList<>();

  /** The steps so far, while a spare node may need them. */
  private final List<PieceStep> replay = new ArrayList<>();

  /** The pieces that can be read back. Unlike the rest, any thread may read it. */
  private final Map<PlacedPiece, PieceWriter> salvaged = new ConcurrentHashMap<>();

  /** Completes when the state is no longer open, which ends the timers. */
  private final CompletableFuture<Void> decided = new CompletableFuture<>();

  private final CompletableFuture<Void> acknowledged = new CompletableFuture<>();
  private final CompletableFuture<FlushedPieces> ended = new CompletableFuture<>();
  private final CompletableFuture<Void> readable = new CompletableFuture<>();
  private final CompletableFuture<BlobRemains> remains = new CompletableFuture<>();
  private QuorumWrite write;
  private boolean finishing;
  private int cellBytes;

  /** What this blob has added to the memory of {@link Stragglers}. */
  private long laggingBytes;

  QuorumWriter(
      WritePlan plan,
      Function<QuorumWriter, Striping> striping,
      Surroundings surroundings,
      Shared shared) {
    this.surroundings = surroundings;
    this.shared = shared;
    blobId = plan.blobId();
    restart = plan.restart();
    begunNanos = shared.nanoTime.getAsLong();
    var targets = new ArrayList<Member>();
    plan.pieces().forEach(piece -> targets.add(piece.node()));
    write = QuorumWrite.begin(targets, plan.spares(), plan.quorum(), restart);
    this.striping = striping.apply(this);
    plan.pieces().forEach(this::open);
    if (canRestart()) {
      pollLater();
    }
  }

  private PieceSender open(PlacedPiece piece) {
    var patience = shared.stragglers.with(piece.node());
    var writer = surroundings.open(piece);
    senders.add(new PieceSender(senders.size(), piece, writer, patience, serial, this::handle));
    return senders.getLast();
  }

  @Override
  public String blobId() {
    return blobId;
  }

  /** Whether it ever offers remains. */
  boolean canRestart() {
    return restart != RestartPolicy.NEVER;
  }

  @Override
  public CompletionStage<Void> append(byte[] bytes, int length) {
    return append(bytes, length, _ -> {});
  }

  @Override
  public CompletionStage<Void> append(byte[] bytes, int length, Consumer<byte[]> reuse) {
    return append(new SharedArray(bytes, length, reuse));
  }

  @Override
  public CompletionStage<Void> append(SharedArray chunk) {
    var accepted = new CompletableFuture<Void>();
    serial.execute(
        () -> {
          if (write.state() instanceof WriteState.Broken broken) {
            accepted.completeExceptionally(broken.error());
          } else {
            striping.append(chunk, accepted);
          }
        });
    return accepted;
  }

  @Override
  public void pause() {
    serial.execute(
        () -> {
          striping.pause();
          handle(new WriteEvent.Paused());
        });
  }

  @Override
  public CompletionStage<Void> finish() {
    serial.execute(
        () -> {
          finishing = true;
          if (write.state() instanceof WriteState.Open) {
            striping.end();
          }
          acknowledgeIfDurable();
        });
    return acknowledged;
  }

  @Override
  public void abandon() {
    serial.execute(() -> handle(new WriteEvent.Cancelled(new StoreException(Failure.UNAVAILABLE))));
  }

  /**
   * Completes once the blob is broken: with its remains, or with its error if there are none. Never
   * completes for a blob that becomes durable and is kept.
   */
  CompletionStage<BlobRemains> remains() {
    return remains;
  }

  /**
   * Hands each piece its next step. For the striping, which keeps its own readers of the cells.
   *
   * @param steps by the number of the piece
   * @param sent how far the blob has come with them
   */
  void send(IntFunction<PieceStep> steps, WriteEvent.Sent sent) {
    for (var sender : senders) {
      var step = steps.apply(sender.piece.piece().number());
      cellBytes = Math.max(cellBytes, step.bytes());
      sender.add(step);
    }
    if (write.replaceable()) {
      replay.add(steps.apply(0).share());
    }
    handle(sent);
  }

  /** Sends a shard its cell before the others of that stripe. For the striping. */
  void sendAhead(int shard, SharedArray cell) {
    for (var sender : senders) {
      if (sender.piece.piece().number() == shard) {
        sender.add(PieceStep.of(cell, /* last= */ false));
      }
    }
  }

  /** Whether no piece waits for an answer. For the striping. */
  boolean isIdle() {
    return senders.stream().noneMatch(PieceSender::isSending);
  }

  /** The state as of the last event. For the striping. */
  QuorumWrite progress() {
    return write;
  }

  /**
   * Fails the blob without remains, unless it is acknowledged: then a row may name it. For the
   * tasks of {@link #serial}.
   */
  void fail(Throwable cause) {
    if (acknowledged.state() == Future.State.SUCCESS) {
      LOG.error("blob {} may lack a piece that was still on its way", blobId, cause);
    } else {
      handle(new WriteEvent.Cancelled(StorageFailures.of(cause)));
    }
  }

  private void handle(WriteEvent event) {
    var load =
        new Backpressure(
            !shared.stragglers.hasRoomFor(cellBytes),
            piece -> piece < senders.size() && senders.get(piece).writer.backlogged());
    var before = write.state();
    var transition = write.on(event, load);
    write = transition.next();
    if (event instanceof WriteEvent.CallFailed(int piece, var cause, _)) {
      log(piece, cause);
    }
    transition.effects().forEach(this::carryOut);
    releaseMemory();
    publish(before);
  }

  private void carryOut(WriteEffect effect) {
    switch (effect) {
      case WriteEffect.Delete(int piece) -> {
        LOG.debug("blob {}: dropped the piece on node {}", blobId, node(piece));
        senders.get(piece).delete();
      }
      case WriteEffect.AddCopy(var node) -> {
        var earlier = senders.stream().map(sender -> sender.piece).toList();
        replay.forEach(open(PlacedPiece.nextCopy(blobId, node, earlier))::add);
      }
      case WriteEffect.Await(int piece, boolean last) -> await(piece, last);
      case WriteEffect.TimeFirstStripe() -> {
        long soFar = shared.nanoTime.getAsLong() - begunNanos;
        after(
            FIRST_STRIPE_WAIT.toNanos() + 2 * soFar + shared.stragglers.slowNanos(),
            () -> handle(new WriteEvent.FirstStripeOverdue()));
      }
      case WriteEffect.Avoid(var node) -> shared.avoided.add(node);
    }
  }

  /** Nodes and drives report their own faults. Anything else is a bug. */
  private void log(int piece, Throwable cause) {
    if (cause instanceof PeerException || cause instanceof ChunkStoreException) {
      LOG.debug("blob {}: the piece on node {} failed: {}", blobId, node(piece), Reason.of(cause));
    } else {
      LOG.error("blob {}: the piece on node {} failed", blobId, node(piece), cause);
    }
  }

  private String node(int piece) {
    return senders.get(piece).piece.node().nodeId();
  }

  private void await(int piece, boolean last) {
    var patience = senders.get(piece).patience;
    Runnable overdue =
        () ->
            serial.execute(
                () -> {
                  patience.end();
                  handle(new WriteEvent.Overdue(piece));
                });
    if (!patience.await(last, overdue)) {
      overdue.run();
    }
  }

  /** Lets go of the first chunk, and counts the cells that the caller no longer waits for. */
  private void releaseMemory() {
    if (!write.replaceable()) {
      replay.forEach(PieceStep::release);
      replay.clear();
    }
    int settled = write.state() instanceof WriteState.Durable ? Integer.MAX_VALUE : write.settled();
    long bytes = 0;
    for (var sender : senders) {
      bytes += sender.bytesBefore(settled);
    }
    if (bytes != laggingBytes) {
      shared.stragglers.lagging(bytes - laggingBytes);
      laggingBytes = bytes;
    }
  }

  /** Completes the stages that the present state allows. */
  private void publish(WriteState before) {
    if (!ended.isDone() && !write.hasUnfinishedPieces()) {
      ended.complete(flushed());
    }
    if (!(write.state() instanceof WriteState.Open)) {
      decided.complete(null);
    }
    striping.advanced(write);
    acknowledgeIfDurable();
    if (write.state() instanceof WriteState.Broken broken) {
      acknowledged.completeExceptionally(broken.error());
      offerRemains(broken, /* first= */ before instanceof WriteState.Open);
    }
  }

  private void acknowledgeIfDurable() {
    if (finishing && write.state() instanceof WriteState.Durable && !acknowledged.isDone()) {
      surroundings.acknowledging(flushed(), ended);
      acknowledged.complete(null);
    }
  }

  private FlushedPieces flushed() {
    return new FlushedPieces(write.holders(), write.quorum().data());
  }

  private void offerRemains(WriteState.Broken state, boolean first) {
    for (int piece = 0; piece < senders.size(); piece++) {
      if (write.pieces().get(piece).isFlushed()) {
        salvaged.put(senders.get(piece).piece, senders.get(piece).writer);
      }
    }
    switch (state) {
      case WriteState.Salvaging _ -> {}
      case WriteState.Lost _, WriteState.Salvaged _ -> readable.complete(null);
      case WriteState.Failed(var error) -> remains.completeExceptionally(error);
    }
    if (first && !remains.isDone()) {
      striping.remains(salvaged).thenAcceptBoth(readable, (kept, _) -> remains.complete(kept));
    }
  }

  private void pollLater() {
    after(POLL_INTERVAL.toNanos(), this::poll);
  }

  private void poll() {
    boolean begun = senders.stream().anyMatch(PieceSender::hasBegun);
    if (begun && write.pieces().stream().anyMatch(this::isOutOfReach)) {
      var nodes = write.nodes().stream().filter(node -> !surroundings.reachable(node));
      handle(new WriteEvent.Unreachable(nodes.collect(Collectors.toSet())));
    }
    striping.poll();
    pollLater();
  }

  private boolean isOutOfReach(PieceState piece) {
    return piece.isUnfinished() && !surroundings.reachable(piece.node());
  }

  /** Runs a task after a time, if the state is still open then. */
  private void after(long nanos, Runnable task) {
    Runnable ifOpen =
        () -> {
          if (write.state() instanceof WriteState.Open) {
            task.run();
          }
        };
    shared.timer.unless(decided, nanos, () -> serial.execute(ifOpen));
  }
}
