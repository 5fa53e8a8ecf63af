package coffer.node.storage.coded;

import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.storage.replica.PieceWriter;
import coffer.node.storage.replica.ReplicaFailures;
import coffer.stage.Reason;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shards of a blob that is being written. A stripe is settled, and the blob durable, once a
 * quorum confirms it. A shard that fails, or lags for longer than {@link Stragglers} allows, is
 * dropped, and later rebuilt by its node. Without a quorum, the shards that are left go on until
 * they are abandoned, as the blob's remains. Used in the turns of its blob.
 */
final class ShardLanes {
  private static final Logger LOG = LoggerFactory.getLogger(ShardLanes.class);

  /** Number of stripes that a shard may lag before the blob waits for it. */
  static final int BEHIND_MAX = 2;

  /**
   * How long the first stripe waits for its quorum once k shards have it. Less than the timeout of
   * a call, since copies need no drives that hang. Twice the time so far and that of a slow call
   * are added, since on a busy cluster copies would only be slower.
   */
  static final Duration FIRST_STRIPE_WAIT = Duration.ofSeconds(3);

  /** Completes when the first stripe is settled; if it is the only one, when it is flushed. */
  final CompletableFuture<Void> underWay = new CompletableFuture<>();

  final CompletableFuture<Void> durable = new CompletableFuture<>();

  /** The shards that are finished, by number; any thread may read it. */
  final Map<Integer, PieceWriter> flushed = new ConcurrentHashMap<>();

  /** After the loss of the quorum: completes when k shards are finished, or fails if none can. */
  final CompletableFuture<Void> decodable = new CompletableFuture<>();

  private final String blobId;
  private final ShardQuorum quorum;
  private final CodedWrites.Parts parts;
  private final Turns turns;
  private final Runnable progressed;
  private final Map<Integer, ShardLane> lanes = new HashMap<>();
  private final long begun;
  private volatile List<Member> holders = List.of();
  private int settled;
  private boolean single;
  private boolean timed;
  private boolean failed;

  /**
   * @param progressed runs after each change
   */
  ShardLanes(
      String blobId,
      ShardPlan plan,
      Function<PlacedPiece, PieceWriter> opener,
      CodedWrites.Parts parts,
      Turns turns,
      Runnable progressed) {
    this.blobId = blobId;
    this.quorum = plan.quorum();
    this.parts = parts;
    this.turns = turns;
    this.progressed = progressed;
    begun = parts.resources().nanoTime().getAsLong();
    for (var shard : plan.shards()) {
      var patience = parts.stragglers().with(shard.node());
      lanes.put(
          shard.piece().number(),
          new ShardLane(shard.node(), opener.apply(shard), patience, turns, this::answered));
    }
  }

  /** The node of each shard that was flushed when the blob became durable; for any thread. */
  List<Member> holders() {
    return holders;
  }

  /** Number of stripes that are settled. */
  int settled() {
    return settled;
  }

  /** Number of a stripe's cells that are still in flight. */
  int unconfirmed(int stripe) {
    return live(lane -> lane.cells() <= stripe).size();
  }

  /** Whether no shard is waiting for an answer. */
  boolean isIdle() {
    return live(ShardLane::isSending).isEmpty();
  }

  /**
   * Drops the unfinished shards of silent nodes, if the blob can be read back without them. That
   * includes shards that only wait for the client: a node that restarts forgets them, and by the
   * next stripe a second node may have.
   */
  void dropSilent(Predicate<Member> reachable) {
    var silent =
        live(lane -> (lane.isSending() || lane.waitsForClient()) && !reachable.test(lane.node));
    int left = live(lane -> lane.isFlushed() || reachable.test(lane.node)).size();
    if (!silent.isEmpty() && !durable.isDone() && left >= quorum.code().data()) {
      LOG.debug("blob {}: dropped the shards of silent nodes", blobId);
      silent.forEach(ShardLane::abandon);
      settle();
    }
  }

  /** Announces, before its parity is sent, that the first stripe is the only one. */
  void expectSingleStripe() {
    single = true;
  }

  void send(int shard, ShardLane.Step step) {
    var lane = lanes.get(shard);
    if (lane == null) {
      step.release();
    } else {
      lane.add(step);
    }
  }

  private void answered(ShardLane lane) {
    var full = lane.failure().filter(ReplicaFailures::isFull);
    // The quorum of a single node is below the redundancy that it promises.
    if (full.isPresent() && quorum.domain() == ShardQuorum.Domain.DRIVE && !durable.isDone()) {
      var error = ReplicaFailures.error(List.of(full.get()));
      if (underWay.isDone()) {
        fail(error);
      } else {
        refuse(error);
      }
    }
    if (lane.failure().orElse(null) instanceof PeerException peer
        && !(peer instanceof PeerException.Refused)) {
      pause(lane);
    }
    settle();
  }

  private void settle() {
    if (durable.isDone()) {
      settleRemains();
      return;
    }
    if (!holds(_ -> true)) {
      lose(lanes.values().stream().filter(lane -> lane.failure().isPresent()).toList());
      return;
    }
    while (holds(lane -> lane.cells() > settled) && !awaitsLagging()) {
      settled++;
    }
    Predicate<ShardLane> hasFirst = lane -> single ? lane.isFlushed() : lane.cells() > 0;
    if (holds(hasFirst)) {
      underWay.complete(null);
    } else if (!timed && live(hasFirst).size() >= quorum.code().data()) {
      timed = true;
      long soFar = parts.resources().nanoTime().getAsLong() - begun;
      Runnable giveUp = () -> giveUp(live(hasFirst.negate()));
      long wait = FIRST_STRIPE_WAIT.toNanos() + 2 * soFar + parts.stragglers().slowNanos();
      parts.resources().timer().unless(underWay, wait, () -> turns.run(giveUp));
    }
    if (holds(ShardLane::isFlushed)
        && live(lane -> !lane.isFlushed() && awaits(lane, true)).isEmpty()) {
      holders = live(ShardLane::isFlushed).stream().map(lane -> lane.node).toList();
      durable.complete(null);
    }
    progressed.run();
  }

  private void settleRemains() {
    if (!durable.isCompletedExceptionally()) {
      return;
    }
    lanes.forEach(
        (number, lane) -> {
          if (lane.isFlushed()) {
            flushed.put(number, lane.writer);
          }
        });
    if (live(_ -> true).size() < quorum.code().data()) {
      decodable.completeExceptionally(durable.exceptionNow());
    } else if (flushed.size() >= quorum.code().data()) {
      decodable.complete(null);
    }
  }

  /** Begins to wait for the shards that are too far behind, or drops them. */
  private boolean awaitsLagging() {
    boolean awaits = false;
    for (var lane : live(one -> settled - one.cells() >= BEHIND_MAX)) {
      if (awaits(lane, false)) {
        awaits = true;
      } else {
        LOG.debug("blob {}: dropped a slow shard on node {}", blobId, lane.node.nodeId());
        lane.abandon();
      }
    }
    return awaits;
  }

  private boolean awaits(ShardLane lane, boolean last) {
    return lane.patience.await(
        last,
        () ->
            turns.run(
                () -> {
                  lane.patience.end();
                  settle();
                }));
  }

  private void giveUp(List<ShardLane> silent) {
    if (!underWay.isDone()) {
      LOG.debug("blob {}: the first stripe has not reached its quorum in time", blobId);
      lose(silent);
    }
  }

  private void lose(List<ShardLane> blamed) {
    var causes = blamed.stream().flatMap(lane -> lane.failure().stream()).toList();
    var error = ReplicaFailures.error(causes);
    LOG.debug(
        "blob {}: too few shards are left: {}", blobId, causes.stream().map(Reason::of).toList());
    // Copies would only add to the work of a node that is busy.
    if (error.failure() != Failure.BUSY) {
      blamed.forEach(this::pause);
    }
    refuse(error);
  }

  private void pause(ShardLane lane) {
    parts.setbacks().record(lane.node);
  }

  /** Deletes all shards, finished or not. */
  void fail(StoreException reason) {
    failed = true;
    abandon();
    refuse(reason);
  }

  /** Whether {@link #fail} was called, rather than the quorum lost. */
  boolean hasFailed() {
    return failed;
  }

  void abandon() {
    lanes.values().forEach(ShardLane::abandon);
  }

  private void refuse(StoreException reason) {
    underWay.completeExceptionally(reason);
    durable.completeExceptionally(reason);
    settleRemains();
  }

  private boolean holds(Predicate<ShardLane> confirmed) {
    return quorum.holds(live(confirmed).stream().map(lane -> lane.node).toList());
  }

  private List<ShardLane> live(Predicate<ShardLane> condition) {
    return lanes.values().stream().filter(lane -> lane.isLive() && condition.test(lane)).toList();
  }
}
