package coffer.node.object.lifecycle;

import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Garbage;
import coffer.node.peer.placement.Scope;
import coffer.node.runtime.clock.ClockStability;
import coffer.node.runtime.clock.QueueHead;
import coffer.node.storage.BlobStore;
import coffer.node.storage.disk.LocalBlobs;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The garbage collection of blobs. Blocks.
 *
 * <p>Garbage listed by the index is kept for a grace period, since reads in progress may still need
 * it; for {@link #SHORT_GRACE} only while this node's disk has little room left, since else writes
 * would be refused on a disk full of garbage. The leader at that time dated it, so a node deletes
 * garbage only after it has led for the whole period itself, by a clock that did not jump. No read
 * outlasts a standalone node, so there it is enough that the clock has not jumped since the start.
 */
final class GarbageCollection {
  private static final int BATCH = 500;

  /** Enough for most reads in progress. */
  private static final Duration SHORT_GRACE = Duration.ofMinutes(1);

  /** How long a standalone node must have run, if the grace period is longer. */
  static final Duration AFTER_START = Duration.ofMinutes(10);

  private final ObjectIndex index;
  private final BlobStore blobs;
  private final LocalBlobs local;
  private final BooleanSupplier held;
  private final Duration grace;
  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private final Map<String, Led> leading = new HashMap<>();
  private final boolean standalone;
  private final ClockStability sinceStart;
  private final long startedAt;
  private final LongAdder collected = new LongAdder();

  /** What this node knows of a group since it began to lead it. */
  private record Led(ClockStability steady, QueueHead head) {}

  /**
   * @param held whether garbage must stay, for a backup or restore
   */
  GarbageCollection(
      ObjectIndex index,
      BlobStore blobs,
      LocalBlobs local,
      BooleanSupplier held,
      Duration grace,
      boolean standalone,
      InstantSource clock,
      LongSupplier nanoTime) {
    this.index = index;
    this.blobs = blobs;
    this.local = local;
    this.held = held;
    this.grace = grace;
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.standalone = standalone;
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
  synchronized int collect() {
    int total = 0;
    boolean more = true;
    while (more && !Thread.currentThread().isInterrupted()) {
      more = false;
      leading.keySet().removeIf(group -> !index.leads(group));
      for (var group : index.groups()) {
        int batch = index.leads(group) ? collect(group) : 0;
        total += batch;
        more |= batch == BATCH;
      }
    }
    return total;
  }

  /** The number of blobs that were deleted since the start. */
  long collected() {
    return collected.sum();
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

  /** Deletes one batch of a group; returns its size. */
  private int collect(String group) {
    if (held.getAsBoolean()) {
      return 0;
    }
    var led =
        leading.computeIfAbsent(
            group, name -> new Led(new ClockStability(clock, nanoTime), new QueueHead(nanoTime)));
    var listed = index.garbage(group, led.head().date(), BATCH).toCompletableFuture().join();
    var kept = graceNow();
    var now = led.steady().steadyFor(kept, 0).or(this::steadySinceStart);
    if (now.isEmpty()) {
      led.head().forget();
      return 0;
    }
    var due = listed.stream().filter(blob -> isDue(blob, now.get(), kept)).toList();
    if (!due.isEmpty()) {
      var ids = due.stream().map(Garbage::runId).toList();
      blobs.delete(Scope.parse(group), ids).toCompletableFuture().join();
      index.collected(group, ids).toCompletableFuture().join();
      // Not to a date in the future, since new garbage would come before it.
      due.stream()
          .map(Garbage::since)
          .filter(since -> !since.isAfter(now.get()))
          .max(Comparator.naturalOrder())
          .ifPresent(led.head()::advanceTo);
      collected.add(due.size());
    }
    return due.size();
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
