package coffer.node.lifecycle;

import coffer.node.blob.BlobStore;
import coffer.node.blob.disk.LocalBlobs;
import coffer.node.clock.ClockStability;
import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Garbage;
import coffer.node.placement.Scope;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The garbage collection of blobs. Blocks.
 *
 * <p>Garbage listed by the index is kept for a grace period, since reads in progress may still need
 * it; for {@link #SHORT_GRACE} only while this node's disk has little room left, since else writes
 * would be refused on a disk full of garbage. The leader at that time dated it, so a node deletes
 * garbage only after it has led for the whole period itself, by a clock that did not jump.
 */
final class GarbageCollection {
  private static final int BATCH = 500;

  /** Enough for most reads in progress. */
  private static final Duration SHORT_GRACE = Duration.ofMinutes(1);

  private final ObjectIndex index;
  private final BlobStore blobs;
  private final LocalBlobs local;
  private final BooleanSupplier held;
  private final Duration grace;
  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private final Map<String, ClockStability> leading = new HashMap<>();

  /**
   * @param held whether garbage must stay, for a backup or restore
   */
  GarbageCollection(
      ObjectIndex index,
      BlobStore blobs,
      LocalBlobs local,
      BooleanSupplier held,
      Duration grace,
      InstantSource clock,
      LongSupplier nanoTime) {
    this.index = index;
    this.blobs = blobs;
    this.local = local;
    this.held = held;
    this.grace = grace;
    this.clock = clock;
    this.nanoTime = nanoTime;
  }

  /**
   * Deletes blobs that have been garbage for longer than the grace period.
   *
   * @return their number
   */
  synchronized int collect() {
    leading.keySet().removeIf(group -> !index.leads(group));
    return index.groups().stream().filter(index::leads).mapToInt(this::collect).sum();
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

  private int collect(String group) {
    int collected = 0;
    List<String> due;
    do {
      due = held.getAsBoolean() ? List.of() : due(group);
      if (!due.isEmpty()) {
        blobs.delete(Scope.parse(group), due).toCompletableFuture().join();
        index.collected(group, due).toCompletableFuture().join();
      }
      collected += due.size();
    } while (due.size() == BATCH);
    return collected;
  }

  private List<String> due(String group) {
    var listed = index.garbage(group, BATCH).toCompletableFuture().join();
    var kept = graceNow();
    return leading
        .computeIfAbsent(group, led -> new ClockStability(clock, nanoTime))
        .steadyFor(kept, 0)
        .map(
            now ->
                listed.stream().filter(blob -> isDue(blob, now, kept)).map(Garbage::runId).toList())
        .orElse(List.of());
  }

  /** A date in the future comes from another node's clock, before this node led. */
  private static boolean isDue(Garbage garbage, Instant now, Duration kept) {
    return !garbage.since().isAfter(now.minus(kept)) || garbage.since().isAfter(now.plus(kept));
  }
}
