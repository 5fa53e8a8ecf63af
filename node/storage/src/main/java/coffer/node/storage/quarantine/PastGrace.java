package coffer.node.storage.quarantine;

import coffer.node.storage.disk.LocalBlobs;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The rule of a cluster's node, which cannot know the writes of others. Every new blob is
 * unreferenced until its commit, and a long upload for hours. So a blob counts as left behind only
 * if its id is older than the grace for commits, and it was then closed and unreferenced for
 * another grace.
 */
final class PastGrace implements LeftBehind {
  private final Duration grace;
  private final InstantSource steady;
  private final Map<Integer, Watch> watches = new HashMap<>();
  private final BitSet waiting = new BitSet();

  private record Watch(Cohort cohort, Instant since) {}

  PastGrace(Duration grace, InstantSource steady) {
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

  @Override
  public Optional<Duration> again(List<String> skipped) {
    var afterGrace = grace.plus(Sweep.RETRY);
    boolean sooner = !waiting.isEmpty() && afterGrace.compareTo(Sweep.INTERVAL) < 0;
    return Optional.of(sooner ? afterGrace : Sweep.INTERVAL);
  }
}
