package coffer.node.storage.repair;

import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.quarantine.Cohort;
import coffer.node.storage.quarantine.LeftBehind;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The detection of blobs left behind by writes that were never committed. Since every new blob is
 * unreferenced until its commit, and a long upload for hours, a blob counts as left behind only if
 * its id is older than the grace for commits, and it was then closed and unreferenced for another
 * grace.
 */
final class UnreferencedBlobs implements LeftBehind {
  private final Duration grace;
  private final InstantSource steady;
  private final Map<Integer, Watch> watches = new HashMap<>();
  private final BitSet waiting = new BitSet();

  private record Watch(Cohort cohort, Instant since) {}

  UnreferencedBlobs(Duration grace, InstantSource steady) {
    this.grace = grace;
    this.steady = steady;
  }

  @Override
  public Set<String> among(int partition, List<String> unnamed) {
    var now = steady.instant();
    long latest = now.minus(grace).toEpochMilli();
    var old = unnamed.stream().filter(blob -> LocalBlobs.millisOf(blob) <= latest).toList();
    var watch = watches.get(partition);
    var watched = watch == null ? List.<String>of() : watch.cohort().intactAmong(old);
    boolean over = watch != null && !now.isBefore(watch.since().plus(grace));
    if (old.isEmpty()) {
      watches.remove(partition);
    } else if (watched.isEmpty() || (over && watched.size() < old.size())) {
      watches.put(partition, new Watch(Cohort.of(old), now));
    }
    var leftBehind = over ? Set.copyOf(watched) : Set.<String>of();
    waiting.set(partition, leftBehind.size() < unnamed.size());
    return leftBehind;
  }

  /** Whether blobs are waiting for their grace to end. */
  boolean waiting() {
    return !waiting.isEmpty();
  }
}
