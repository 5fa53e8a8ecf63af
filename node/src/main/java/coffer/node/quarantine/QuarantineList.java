package coffer.node.quarantine;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The blobs in quarantine, and the decisions about them. Pure.
 *
 * <p>No date decides anything. The list has a time of its own, which passes only while the node
 * runs and the sweep is not paused.
 *
 * @param entries by blob id; at most {@link #ENTRIES_MAX}
 * @param time the time that has passed for this list
 * @param count number of blobs in quarantine; those without an entry wait for one
 * @param accepted number of them whose deletion an operator has allowed
 * @param pausedAmong while the sweep is paused, how many blobs the disk had when that began; new
 *     writes must not make a loss look small
 */
public record QuarantineList(
    Map<String, Entry> entries,
    Duration time,
    long count,
    long accepted,
    OptionalLong pausedAmong) {
  static final int ENTRIES_MAX = 1_000_000;

  static final QuarantineList EMPTY =
      new QuarantineList(Map.of(), Duration.ZERO, 0, 0, OptionalLong.empty());

  /**
   * The beginning of a blob's quarantine.
   *
   * @param since as a date, for people
   * @param time by the time of the list
   */
  public record Entry(Instant since, Duration time) {}

  public QuarantineList {
    entries = Map.copyOf(entries);
  }

  /** Whether nothing is deleted, since too many blobs are unreferenced. */
  public boolean paused() {
    return pausedAmong.isPresent();
  }

  /** How much of its quarantine a blob has behind it. */
  public Duration served(Entry entry) {
    return time.minus(entry.time());
  }

  /** The list after the node has run for a while. */
  QuarantineList after(Duration running) {
    return paused() || running.isNegative()
        ? this
        : new QuarantineList(entries, time.plus(running), count, accepted, pausedAmong);
  }

  /**
   * The list after a comparison of the disk with the index.
   *
   * @param unreferenced all blobs that belong in quarantine; any other leaves it
   * @param blobs number of blobs on the disk, including these
   */
  QuarantineList reviewed(Set<String> unreferenced, long blobs, Instant now) {
    var listed = new HashMap<>(entries);
    listed.keySet().removeIf(blob -> !unreferenced.contains(blob));
    int left = entries.size() - listed.size();
    var entry = new Entry(now, time);
    for (var next = unreferenced.iterator(); next.hasNext() && listed.size() < ENTRIES_MAX; ) {
      listed.putIfAbsent(next.next(), entry);
    }
    long stillAccepted = Math.clamp(accepted - left, 0, unreferenced.size());
    long among = Math.min(blobs, pausedAmong.orElse(blobs));
    return new QuarantineList(
        listed,
        time,
        unreferenced.size(),
        stillAccepted,
        isImplausible(unreferenced.size() - stillAccepted, among - stillAccepted)
            ? OptionalLong.of(among)
            : OptionalLong.empty());
  }

  /**
   * Whether interrupted writes do not explain so many unreferenced blobs. A crash leaves some
   * dozens, whatever the size of the store; an index that lost rows leaves a share of all.
   */
  static boolean isImplausible(long unreferenced, long among) {
    return (unreferenced > 10 && unreferenced > among / 2)
        || (unreferenced > 100 && unreferenced > among / 10)
        || (unreferenced > 10_000 && unreferenced > among / 100)
        || unreferenced >= ENTRIES_MAX;
  }

  /** The list after an operator has allowed the deletion of its blobs. */
  QuarantineList resumed() {
    return new QuarantineList(entries, time, count, count, OptionalLong.empty());
  }

  /** The blobs whose quarantine is over. */
  Set<String> due(Duration period) {
    return entries.entrySet().stream()
        .filter(listed -> !paused() && served(listed.getValue()).compareTo(period) >= 0)
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** The list without blobs that were deleted, or that a row names again. */
  QuarantineList without(Set<String> gone) {
    var listed = new HashMap<>(entries);
    gone.forEach(listed::remove);
    int left = entries.size() - listed.size();
    return new QuarantineList(
        listed, time, count - left, Math.max(0, accepted - left), pausedAmong);
  }
}
