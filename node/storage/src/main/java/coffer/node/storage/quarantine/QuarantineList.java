package coffer.node.storage.quarantine;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The blobs in quarantine, and the decisions about them. Pure.
 *
 * <p>No date decides anything. The list has a time of its own, which passes only while the node
 * runs and the sweep is not paused.
 *
 * @param entries by blob id; at most {@link #ENTRIES_MAX}
 * @param groups by partition, the blobs beyond these
 * @param time the time that has passed for this list
 * @param count number of blobs in quarantine; those in no entry or group wait for one
 * @param accepted number of them whose deletion an operator has allowed
 * @param pausedAmong while the sweep is paused, how many blobs the disk had when that began; new
 *     writes must not make a loss look small
 */
public record QuarantineList(
    Map<String, Entry> entries,
    Map<Integer, Group> groups,
    Duration time,
    long count,
    long accepted,
    OptionalLong pausedAmong) {
  static final int ENTRIES_MAX = 20_000;

  static final QuarantineList EMPTY =
      new QuarantineList(Map.of(), Map.of(), Duration.ZERO, 0, 0, OptionalLong.empty());

  /**
   * The list after rows were lost: any unreferenced blob that the next review finds is too many.
   */
  static final QuarantineList HELD =
      new QuarantineList(Map.of(), Map.of(), Duration.ZERO, 0, 0, OptionalLong.of(0));

  /**
   * The beginning of a blob's quarantine.
   *
   * @param since as a date, for people
   * @param time by the time of the list
   */
  public record Entry(Instant since, Duration time) {}

  /** Blobs that serve their quarantine together, and begin it anew if one of them leaves. */
  public record Group(Cohort cohort, Entry entry) {}

  public QuarantineList {
    groups = Map.copyOf(groups);
    entries = Map.copyOf(entries);
  }

  /** Whether nothing is deleted, since too many blobs are unreferenced. */
  public boolean paused() {
    return pausedAmong.isPresent() && count > 0;
  }

  /** How much of its quarantine a blob has behind it. */
  public Duration served(Entry entry) {
    return time.minus(entry.time());
  }

  /** The list after the node has run for a while. */
  QuarantineList after(Duration running) {
    return paused() || running.isNegative()
        ? this
        : new QuarantineList(entries, groups, time.plus(running), count, accepted, pausedAmong);
  }

  /**
   * The list after a comparison of the disk with the index.
   *
   * @param blobs number of blobs on the disk, including those of the review
   */
  QuarantineList reviewed(Review review, long blobs, Instant now) {
    var entry = new Entry(now, time);
    var listed = new HashMap<String, Entry>();
    review.listed.forEach(blob -> listed.put(blob, entries.getOrDefault(blob, entry)));
    var grouped = new HashMap<Integer, Group>();
    review.cohorts.forEach(
        (partition, cohort) -> {
          var old = groups.get(partition);
          grouped.put(
              partition,
              old != null && old.cohort().equals(cohort) ? old : new Group(cohort, entry));
        });
    long left = entries.keySet().stream().filter(blob -> !listed.containsKey(blob)).count();
    for (int partition : groups.keySet()) {
      left += Math.max(0, size(groups, partition) - size(grouped, partition));
    }
    long stillAccepted = Math.clamp(accepted - left, 0, review.count);
    long among = Math.min(blobs, pausedAmong.orElse(blobs));
    boolean held = pausedAmong.equals(HELD.pausedAmong) && review.count > 0;
    return new QuarantineList(
        listed,
        grouped,
        time,
        review.count,
        stillAccepted,
        held || isImplausible(review.count - stillAccepted, among - stillAccepted)
            ? OptionalLong.of(among)
            : OptionalLong.empty());
  }

  private static long size(Map<Integer, Group> groups, int partition) {
    var group = groups.get(partition);
    return group == null ? 0 : group.cohort().digest().count();
  }

  /** The blobs of a partition's group, if it is intact among these unnamed ones. */
  List<String> cohortAmong(int partition, List<String> unnamed) {
    var group = groups.get(partition);
    return group == null
        ? List.of()
        : group
            .cohort()
            .intactAmong(unnamed.stream().filter(blob -> !entries.containsKey(blob)).toList());
  }

  /**
   * Whether interrupted writes do not explain so many unreferenced blobs. A crash leaves some
   * dozens, whatever the size of the store; an index that lost rows leaves a share of all.
   */
  static boolean isImplausible(long unreferenced, long among) {
    return (unreferenced > 10 && unreferenced > among / 2)
        || (unreferenced > 100 && unreferenced > among / 10)
        || (unreferenced > 10_000 && unreferenced > among / 100)
        || unreferenced >= 1_000_000;
  }

  /** The list after an operator has allowed the deletion of its blobs. */
  QuarantineList resumed() {
    return new QuarantineList(entries, groups, time, count, count, OptionalLong.empty());
  }

  boolean isOver(Entry entry, Duration period) {
    return !paused() && served(entry).compareTo(period) >= 0;
  }

  /** The entry that has served longest. */
  Optional<Entry> oldest() {
    return Stream.concat(entries.values().stream(), groups.values().stream().map(Group::entry))
        .min(Comparator.comparing(Entry::time));
  }

  /** The list without blobs, and groups of partitions, that were deleted or that rows name. */
  QuarantineList without(Collection<String> blobs, Collection<Integer> partitions) {
    var listed = new HashMap<>(entries);
    blobs.forEach(listed::remove);
    long left = (long) entries.size() - listed.size();
    var grouped = new HashMap<>(groups);
    for (int partition : partitions) {
      left += size(grouped, partition);
      grouped.remove(partition);
    }
    return new QuarantineList(
        listed, grouped, time, count - left, Math.max(0, accepted - left), pausedAmong);
  }
}
