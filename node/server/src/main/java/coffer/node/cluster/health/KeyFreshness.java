package coffer.node.cluster.health;

import coffer.node.cluster.report.LatestKeyChange;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node's keys, users and policies are fresh enough to judge a request.
 * Thread-safe; never blocks.
 *
 * <p>Nodes pass on the latest {@link LatestKeyChange} with every status question and answer, so it
 * reaches a node over any chain of links, even if Raft does not. While this node lacks that change,
 * requests wait for it. They are refused once it is plain that it will not come soon.
 *
 * <p>A change is forgotten when no node that has it has heard from the region's leader for {@link
 * #AGE_MAX}. Nobody could catch up then, and a zone that is cut off must go on serving.
 *
 * <p>The keys are <em>confirmed</em> as of the time when a node last heard from the leader, if this
 * node has the latest change that the other knew then.
 */
public final class KeyFreshness {
  /** Longer than an election. */
  static final Duration AGE_MAX = Duration.ofSeconds(10);

  /** After a start, or a pause this long, requests wait at most this long for word from others. */
  static final Duration UNINFORMED_MAX = Duration.ofSeconds(3);

  /** How long a confirmation holds: as long as it can take to replace a leader that has stalled. */
  static final Duration CONFIRMED_FOR = Duration.ofSeconds(15);

  /** So long after a start, a pause or the last confirmation, requests still wait for the next. */
  static final Duration PATIENCE = Duration.ofSeconds(30);

  private final LongSupplier applied;
  private final LongSupplier nanoTime;
  private final Executor afterPause;
  private final ReplicaLag lag;

  // Written under the lock; requests read them without it.
  private volatile long requiredIndex;
  private volatile long tickNanos;
  private volatile boolean informed;
  private volatile boolean stuck;
  private volatile OptionalLong confirmedNanos = OptionalLong.empty();

  // Guarded by this.
  private final NavigableMap<Long, Long> confirmedNanosByIndex = new TreeMap<>();
  private long wokeNanos;
  private @Nullable Wait lastWait;
  private CompletableFuture<Boolean> confirmation = CompletableFuture.completedFuture(false);

  private record Wait(long index, CompletableFuture<Boolean> fresh) {}

  /**
   * @param applied the index in the region's log up to which this node's keys are current
   * @param afterPause runs a task some milliseconds later
   */
  KeyFreshness(LongSupplier applied, LongSupplier nanoTime, Executor afterPause) {
    this.applied = applied;
    this.nanoTime = nanoTime;
    this.afterPause = afterPause;
    lag = new ReplicaLag(nanoTime);
    wokeNanos = nanoTime.getAsLong();
    tickNanos = wokeNanos;
  }

  /** Notes a change that this node has applied, or that came with another node's question. */
  synchronized void learn(LatestKeyChange change) {
    long age = TimeUnit.MILLISECONDS.toNanos(change.ageMillis());
    confirmedNanosByIndex.merge(change.index(), nanoTime.getAsLong() - age, Math::max);
    expire();
  }

  /** Notes an answer. Only one that was asked for after a pause tells what happened during it. */
  synchronized void learn(LatestKeyChange change, long askedNanos) {
    learn(change);
    if (askedNanos - wokeNanos >= 0) {
      informed = true;
    }
  }

  private void expire() {
    for (long confirmed : confirmedNanosByIndex.headMap(applied.getAsLong(), true).values()) {
      if (confirmedNanos.isEmpty() || confirmed - confirmedNanos.getAsLong() > 0) {
        confirmedNanos = OptionalLong.of(confirmed);
      }
    }
    confirmedNanosByIndex.values().removeIf(confirmed -> hasPassed(AGE_MAX, confirmed));
    requiredIndex = confirmedNanosByIndex.isEmpty() ? 0 : confirmedNanosByIndex.lastKey();
  }

  /** What this node passes on. */
  synchronized Optional<LatestKeyChange> latest() {
    long now = nanoTime.getAsLong();
    return Optional.ofNullable(confirmedNanosByIndex.lastEntry())
        .map(
            last ->
                new LatestKeyChange(last.getKey(), Math.ceilDiv(now - last.getValue(), 1_000_000)));
  }

  /**
   * To be called at each {@link ProgressWatch#TICK}.
   *
   * @param replicating whether this node receives the region's entries and can store them
   */
  synchronized void tick(boolean replicating) {
    if (hasPassed(UNINFORMED_MAX, tickNanos)) {
      wokeNanos = nanoTime.getAsLong();
      informed = false;
    } else if (hasPassed(UNINFORMED_MAX, wokeNanos)) {
      informed = true;
    }
    tickNanos = nanoTime.getAsLong();
    expire();
    stuck = lag.isLate(applied.getAsLong(), requiredIndex) || !replicating;
  }

  /** Whether a request can be judged at once. */
  public boolean isFresh() {
    return isInformed() && applied.getAsLong() >= requiredIndex;
  }

  /** Whether requests are refused at once. */
  boolean isOutdated() {
    return stuck && applied.getAsLong() < requiredIndex;
  }

  /** The last confirmation since the start, by the monotonic clock. */
  public OptionalLong confirmedNanos() {
    return confirmedNanos;
  }

  /** Whether the last confirmation still holds. */
  public boolean isConfirmed() {
    return isConfirmedWithin(CONFIRMED_FOR);
  }

  private boolean isConfirmedWithin(Duration span) {
    var last = confirmedNanos;
    return last.isPresent() && !hasPassed(span, last.getAsLong());
  }

  /** Completes with true at the next confirmation, or with false to refuse. */
  public synchronized CompletionStage<Boolean> awaitConfirmed() {
    if (confirmation.isDone()) {
      confirmation = new CompletableFuture<>();
      pollConfirmation(confirmation, nanoTime.getAsLong());
    }
    return confirmation;
  }

  private synchronized boolean hasJustWoken() {
    return !hasPassed(PATIENCE, wokeNanos) || hasPassed(UNINFORMED_MAX, tickNanos);
  }

  private void pollConfirmation(CompletableFuture<Boolean> confirmed, long begunNanos) {
    if (isConfirmed()) {
      confirmed.complete(true);
    } else if (hasPassed(ReplicaLag.LAG_MAX, begunNanos)
        || !(hasJustWoken() || isConfirmedWithin(PATIENCE))) {
      confirmed.complete(false);
    } else {
      afterPause.execute(() -> pollConfirmation(confirmed, begunNanos));
    }
  }

  private boolean isInformed() {
    return !hasPassed(UNINFORMED_MAX, tickNanos) && informed;
  }

  /** Completes with true when this node has the changes known by now, or with false to refuse. */
  public synchronized CompletionStage<Boolean> awaitFresh() {
    long index = isInformed() ? requiredIndex : Long.MAX_VALUE;
    var wait = lastWait;
    if (wait == null || wait.index() != index || wait.fresh().isDone()) {
      wait = new Wait(index, new CompletableFuture<>());
      lastWait = wait;
      poll(wait, nanoTime.getAsLong());
    }
    return wait.fresh();
  }

  private void poll(Wait wait, long begunNanos) {
    boolean mayJudge = isInformed() || hasPassed(UNINFORMED_MAX, begunNanos);
    if (mayJudge && applied.getAsLong() >= Math.min(wait.index(), requiredIndex)) {
      wait.fresh().complete(true);
    } else if (isOutdated() || hasPassed(ReplicaLag.LAG_MAX, begunNanos)) {
      wait.fresh().complete(false);
    } else {
      afterPause.execute(() -> poll(wait, begunNanos));
    }
  }

  private boolean hasPassed(Duration span, long sinceNanos) {
    return nanoTime.getAsLong() - sinceNanos >= span.toNanos();
  }
}
