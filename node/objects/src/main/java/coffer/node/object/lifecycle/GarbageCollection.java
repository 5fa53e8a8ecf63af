package coffer.node.object.lifecycle;

import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Garbage;
import coffer.node.object.hold.BlobsInUse;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.runtime.clock.ClockStability;
import coffer.node.runtime.clock.NodeClock;
import coffer.node.runtime.clock.QueueHead;
import coffer.node.storage.BlobStore;
import coffer.node.storage.DueGarbage;
import coffer.node.storage.disk.LocalBlobs;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The garbage collection of blobs. Blocks.
 *
 * <p>Garbage listed by the index is kept for a grace period, since reads in progress may still need
 * it; for {@link #SHORT_GRACE} only while this node's disk has little room left, since else writes
 * would be refused on a disk full of garbage. The leader at that time dated it, so a node deletes
 * garbage only after it has led for the whole period itself, by a clock that did not jump. No read
 * outlasts a standalone node, so there it is enough that the clock has not jumped since the start.
 *
 * <p>If leaders change more often than that, nothing would ever be deleted. So a new leader that
 * has run for the period also deletes the garbage that is due by its trusted clock, however far the
 * clock of another node may be from that.
 *
 * <p>After the grace period, a blob is spared for as long as a node says that it is reading it. Its
 * garbage row stays, so the sweep leaves it alone, and the next pass or leader asks again.
 */
final class GarbageCollection {
  private static final int BATCH = 500;

  /** Enough for a read to start and take its hold. */
  private static final Duration SHORT_GRACE = Duration.ofMinutes(1);

  /** After a leak, a read that takes longer than this to take its hold fails, and is retried. */
  private static final Duration URGENT_GRACE = Duration.ofSeconds(3);

  /** How long a silent node delays the collection, if the grace period is longer. */
  private static final Duration PATIENCE_MAX = Duration.ofMinutes(5);

  /** How long a standalone node must have run, if the grace period is longer. */
  static final Duration AFTER_START = Duration.ofMinutes(10);

  /** Each of two nodes may be off by what its trusted clock tolerates. */
  private static final Duration CLOCKS_APART_MAX = NodeClock.APART_MAX.multipliedBy(2);

  private final ObjectIndex index;
  private final Supplier<GroupDirectory> directory;
  private final BlobStore blobs;
  private final LocalBlobs local;
  private final BooleanSupplier held;
  private final BlobsInUse inUse;
  private final Duration grace;
  private final InstantSource clock;
  private final Supplier<Optional<Instant>> trustedTime;
  private final LongSupplier nanoTime;
  private final Map<String, Led> leading = new HashMap<>();
  private final boolean standalone;
  private final ClockStability sinceStart;
  private final long startedAt;
  private final PendingBatches pending;

  /** What this node knows of a group since it began to lead it. */
  private record Led(ClockStability steady, QueueHead head) {}

  /**
   * @param held whether garbage must stay, for a backup or restore
   */
  GarbageCollection(
      ObjectIndex index,
      Supplier<GroupDirectory> directory,
      BlobStore blobs,
      LocalBlobs local,
      BooleanSupplier held,
      BlobsInUse inUse,
      Duration grace,
      boolean standalone,
      InstantSource clock,
      Supplier<Optional<Instant>> trustedTime,
      LongSupplier nanoTime) {
    this.index = index;
    this.directory = directory;
    this.blobs = blobs;
    this.local = local;
    this.held = held;
    this.inUse = inUse;
    this.grace = grace;
    this.clock = clock;
    this.trustedTime = trustedTime;
    this.nanoTime = nanoTime;
    this.standalone = standalone;
    pending = new PendingBatches(index);
    sinceStart = new ClockStability(clock, nanoTime);
    var _ = sinceStart.steadyFor(Duration.ZERO, 0);
    startedAt = nanoTime.getAsLong();
  }

  /**
   * Deletes blobs that have been garbage for longer than the grace period. Groups take turns, a
   * batch each.
   *
   * @return their number
   */
  int collect() {
    return collect(grace);
  }

  private synchronized int collect(Duration graceMax) {
    // Only a failed pass leaves batches behind.
    pending.finish();
    long before = collected();
    var passes = new HashMap<String, Pass>();
    boolean more = true;
    while (more && !Thread.currentThread().isInterrupted()) {
      more = false;
      leading.keySet().removeIf(group -> !index.leads(group));
      passes.keySet().retainAll(leading.keySet());
      for (var group : index.groups()) {
        if (index.leads(group) && !held.getAsBoolean()) {
          more |= passes.computeIfAbsent(group, Pass::new).collectBatch(graceMax);
        }
      }
    }
    pending.finish();
    return (int) (collected() - before);
  }

  /** As {@link #collect()}, with a grace period of seconds: a leaked key opens this garbage. */
  int collectUrgently() {
    return collect(URGENT_GRACE);
  }

  /** The number of blobs that were deleted since the start. */
  long collected() {
    return pending.collected();
  }

  /** As {@link #collect} if room is scarce; otherwise does nothing. */
  void collectIfScarce() {
    if (local.isRoomScarce()) {
      collect();
    }
  }

  private Duration graceNow() {
    return grace.compareTo(SHORT_GRACE) > 0 && local.isRoomScarce() ? SHORT_GRACE : grace;
  }

  /**
   * One walk over a group's garbage, from the oldest on. The head of the queue stops at the first
   * blob that is spared or waits for a slow node, and the walk goes on behind it.
   */
  private final class Pass {
    private final String group;
    private final Led led;

    /**
     * The passed rows that the next listing may repeat. A listing starts at a date, and all parts
     * of an object have the same one.
     */
    private final Set<Garbage> repeated = new HashSet<>();

    /** The date that the walk has reached; empty while that is the head of the queue. */
    private Optional<Instant> beyondHead = Optional.empty();

    Pass(String group) {
      this.group = group;
      led =
          leading.computeIfAbsent(
              group, _ -> new Led(new ClockStability(clock, nanoTime), new QueueHead(nanoTime)));
    }

    /** Deletes one batch but for the blobs in use, and returns whether more may be due. */
    boolean collectBatch(Duration graceMax) {
      var from = beyondHead.orElseGet(led.head()::date);
      repeated.removeIf(blob -> blob.since().isBefore(from));
      var listed = index.garbage(group, from, BATCH + repeated.size()).toCompletableFuture().join();
      var kept = Collections.min(List.of(graceNow(), graceMax));
      var steady = led.steady().steadyFor(kept, 0).or(GarbageCollection.this::steadySinceStart);
      if (steady.isEmpty()) {
        led.head().forget();
      }
      var now = steady.or(() -> earliestOfAnyNode(kept));
      if (now.isEmpty()) {
        return false;
      }
      var due =
          listed.stream()
              .filter(blob -> isDue(blob, now.get(), kept) && !repeated.contains(blob))
              .filter(blob -> steady.isPresent() || blob.since().isBefore(now.get()))
              .limit(BATCH)
              .toList();
      if (due.isEmpty()) {
        return false;
      }
      var ids = due.stream().map(Garbage::runId).toList();
      var spared = inUse.among(ids, Collections.min(List.of(graceNow(), PATIENCE_MAX)));
      if (spared.isEmpty()) {
        return false;
      }
      boolean gone = delete(ids.stream().filter(id -> !spared.get().contains(id)).toList(), kept);
      due.forEach(blob -> advance(blob, !gone || spared.get().contains(blob.runId()), now.get()));
      return due.size() >= BATCH;
    }

    /**
     * Returns whether the rows are gone already. After a grace period of seconds, as after a leak,
     * pieces may still be on their way to any node, so all nodes are told.
     */
    private boolean delete(List<String> ids, Duration kept) {
      if (ids.isEmpty()) {
        return true;
      }
      var scope = directory.get().scopeOf(group);
      return pending.add(
          group,
          ids,
          kept.compareTo(URGENT_GRACE) <= 0
              ? blobs.delete(scope, ids).thenApply(_ -> true)
              : blobs.collect(new DueGarbage(scope, ids, kept, this::mayDelete)));
    }

    private boolean mayDelete() {
      return index.leads(group) && !held.getAsBoolean();
    }

    private void advance(Garbage blob, boolean stays, Instant now) {
      if (stays) {
        repeated.add(blob);
      }
      // The walk never moves to a date in the future, since new garbage would come before it.
      if (blob.since().isAfter(now)) {
        return;
      }
      if (beyondHead.isEmpty()) {
        led.head().advanceTo(blob.since());
      }
      if (stays || beyondHead.isPresent()) {
        beyondHead = Optional.of(blob.since());
      }
    }
  }

  /** Empty until this node has run for the period, in which a backup can renew its hold here. */
  private Optional<Instant> earliestOfAnyNode(Duration kept) {
    return trustedTime
        .get()
        .filter(_ -> nanoTime.getAsLong() - startedAt >= kept.toNanos())
        .map(time -> time.minus(CLOCKS_APART_MAX));
  }

  private Optional<Instant> steadySinceStart() {
    var uptime = Duration.ofNanos(nanoTime.getAsLong() - startedAt);
    return sinceStart
        .steadyFor(uptime, 0)
        .filter(_ -> standalone && uptime.compareTo(AFTER_START) >= 0);
  }

  /** A date in the future comes from another node's clock, before this node led. */
  private static boolean isDue(Garbage garbage, Instant now, Duration kept) {
    return !garbage.since().isAfter(now.minus(kept)) || garbage.since().isAfter(now.plus(kept));
  }
}
