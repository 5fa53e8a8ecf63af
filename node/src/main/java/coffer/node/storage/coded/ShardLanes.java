package coffer.node.storage.coded;

import coffer.kms.stage.Reason;
import coffer.node.peer.PeerException;
import coffer.node.storage.replica.PieceWriter;
import coffer.node.storage.replica.ReplicaFailures;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shards of a blob that is being written. A stripe is settled, and the blob durable, once a
 * quorum confirms it. A shard that fails, or lags for longer than {@link Stragglers} allows, is
 * dropped, and later rebuilt by its node. Used in the turns of its blob.
 */
final class ShardLanes {
  private static final Logger LOG = LoggerFactory.getLogger(ShardLanes.class);

  /** Number of stripes that a shard may lag before the blob waits for it. */
  static final int BEHIND_MAX = 2;

  /**
   * How long the first stripe waits for its quorum once k shards have it. Less than the timeout of
   * a call, since copies need no node that hangs. Twice the time so far is added, since on a busy
   * cluster copies would only be slower.
   */
  static final Duration FIRST_STRIPE_WAIT = Duration.ofSeconds(3);

  /** Completes when the first stripe is settled; if it is the only one, when it is flushed. */
  final CompletableFuture<Void> underWay = new CompletableFuture<>();

  final CompletableFuture<Void> durable = new CompletableFuture<>();

  private final String blobId;
  private final ShardQuorum quorum;
  private final CodedWrites.Parts parts;
  private final Turns turns;
  private final Runnable progressed;
  private final Map<Integer, ShardLane> lanes = new HashMap<>();
  private final long begun;
  private int settled;
  private boolean single;
  private boolean timed;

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

  /** Number of stripes that are settled. */
  int settled() {
    return settled;
  }

  /** Number of a stripe's cells that are still in flight. */
  int unconfirmed(int stripe) {
    return live(lane -> lane.cells() <= stripe).size();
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
      fail(ReplicaFailures.error(List.of(full.get())));
    }
    if (lane.failure().orElse(null) instanceof PeerException peer
        && peer.kind() != PeerException.Kind.REFUSED) {
      pause(lane);
    }
    settle();
  }

  private void settle() {
    if (durable.isDone()) {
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
      parts
          .resources()
          .timer()
          .unless(underWay, FIRST_STRIPE_WAIT.toNanos() + 2 * soFar, () -> turns.run(giveUp));
    }
    if (holds(ShardLane::isFlushed) && live(lane -> !lane.isFlushed() && awaits(lane)).isEmpty()) {
      durable.complete(null);
    }
    progressed.run();
  }

  /** Begins to wait for the shards that are too far behind, or drops them. */
  private boolean awaitsLagging() {
    boolean awaits = false;
    for (var lane : live(one -> settled - one.cells() >= BEHIND_MAX)) {
      if (awaits(lane)) {
        awaits = true;
      } else {
        LOG.debug("blob {}: dropped a slow shard on node {}", blobId, lane.node.nodeId());
        lane.abandon();
      }
    }
    return awaits;
  }

  private boolean awaits(ShardLane lane) {
    return lane.patience.await(
        () ->
            turns.run(
                () -> {
                  lane.patience.end();
                  settle();
                }));
  }

  private void giveUp(List<ShardLane> silent) {
    if (!underWay.isDone()) {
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
    fail(error);
  }

  private void pause(ShardLane lane) {
    parts.setbacks().record(lane.node);
  }

  /** Deletes all shards, finished or not. */
  void fail(StoreException reason) {
    lanes.values().forEach(ShardLane::abandon);
    underWay.completeExceptionally(reason);
    durable.completeExceptionally(reason);
  }

  private boolean holds(Predicate<ShardLane> confirmed) {
    return quorum.holds(live(confirmed).stream().map(lane -> lane.node).toList());
  }

  private List<ShardLane> live(Predicate<ShardLane> condition) {
    return lanes.values().stream().filter(lane -> lane.isLive() && condition.test(lane)).toList();
  }
}
