package coffer.node.storage.quarantine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What one look at all partitions finds to belong in the quarantine. Its size is bounded. */
final class Review {
  private final QuarantineList before;
  private int room;

  /** The blobs that keep or get an entry. */
  final Set<String> listed = new HashSet<>();

  /** By partition, the blobs for which there is no entry. */
  final Map<Integer, Cohort> cohorts = new HashMap<>();

  /** Number of all, also those that wait for the end of their partition's cohort. */
  long count;

  Review(QuarantineList before) {
    this.before = before;
    room = QuarantineList.ENTRIES_MAX - before.entries().size();
  }

  /**
   * @param unnamed all closed blobs of the partition that no row names; any other leaves
   * @param leftBehind those of them that may enter
   */
  void add(int partition, List<String> unnamed, Set<String> leftBehind) {
    unnamed.stream().filter(before.entries()::containsKey).forEach(listed::add);
    var members = new HashSet<>(before.cohortAmong(partition, unnamed));
    var others = new ArrayList<String>();
    long young = 0;
    for (var blob : unnamed) {
      if (listed.contains(blob) || members.contains(blob)) {
        continue;
      }
      if (!leftBehind.contains(blob)) {
        young++;
      } else if (room > 0) {
        room--;
        listed.add(blob);
      } else {
        others.add(blob);
      }
    }
    var cohort = members.isEmpty() ? others : List.copyOf(members);
    if (!cohort.isEmpty()) {
      cohorts.put(partition, Cohort.of(cohort));
    }
    // A blob without an entry may have been counted before a restart, and must not end the pause.
    boolean mayBeCounted = before.paused() && before.count() > before.entries().size();
    count += unnamed.size() - (mayBeCounted ? 0 : young);
  }
}
