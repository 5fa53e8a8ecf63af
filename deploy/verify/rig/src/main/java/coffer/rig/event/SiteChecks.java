package coffer.rig.event;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import coffer.rig.check.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The comparison of a bucket with its replica at the second site. */
final class SiteChecks {
  private static final String IDENTICAL = "both sites end up identical";

  private SiteChecks() {}

  /** Returns the ids of the versions that a call has deleted at the first site, or may have. */
  static Set<String> deletedVersions(List<Write> writes) {
    return writes.stream()
        .filter(write -> write.event().equals(Write.DELETE) && !write.versionId().isEmpty())
        .map(Write::versionId)
        .collect(toSet());
  }

  /**
   * Checks that both have the same versions, in the same order and with the right status. Versions
   * are deleted only after their replication, and must stay at the second site.
   */
  static Finding identical(
      List<Write> writes, List<StoredVersion> first, List<StoredVersion> second) {
    if (first.isEmpty()) {
      return new Finding(IDENTICAL, Finding.Status.UNKNOWN, "the first has nothing", List.of());
    }
    var deleted = deletedVersions(writes);
    var kept = first.stream().filter(version -> !deleted.contains(version.id())).toList();
    var replicas = second.stream().collect(groupingBy(StoredVersion::id));
    var offences = new ArrayList<String>();
    for (var version : kept) {
      var found = replicas.getOrDefault(version.id(), List.of());
      if (found.size() != 1 || !isReplica(found.getFirst(), version)) {
        offences.add(version + " is " + found + " at the second site");
      }
    }
    var known = Stream.concat(first.stream().map(StoredVersion::id), deleted.stream());
    var ids = known.collect(toSet());
    second.stream()
        .filter(replica -> !ids.contains(replica.id()))
        .forEach(replica -> offences.add("only the second site has " + replica));
    deleted.stream()
        .filter(id -> !replicas.containsKey(id))
        .forEach(id -> offences.add("the deletion of version " + id + " was replicated"));
    if (offences.isEmpty()) {
      offences.addAll(inOtherOrder(first, second, deleted));
    }
    return Finding.of(
        IDENTICAL,
        "%d versions, %d deleted at the first only".formatted(kept.size(), deleted.size()),
        offences);
  }

  private static boolean isReplica(StoredVersion replica, StoredVersion original) {
    return replica.subject().equals(original.subject())
        && replica.marker() == original.marker()
        && replica.content().equals(original.content())
        && (original.marker()
            || (original.status().equals("COMPLETED") && replica.status().equals("REPLICA")));
  }

  private static List<String> inOtherOrder(
      List<StoredVersion> first, List<StoredVersion> second, Set<String> deleted) {
    var replicas = second.stream().collect(groupingBy(StoredVersion::subject));
    var offences = new ArrayList<String>();
    first.stream()
        .collect(groupingBy(StoredVersion::subject))
        .forEach(
            (key, versions) -> {
              var here = newestFirst(versions, deleted);
              var there = newestFirst(replicas.getOrDefault(key, List.of()), deleted);
              if (!here.equals(there)) {
                offences.add("%s has %s, and at the second site %s".formatted(key, here, there));
              }
            });
    return offences;
  }

  private static List<String> newestFirst(List<StoredVersion> ofKey, Set<String> deleted) {
    return ofKey.stream()
        .filter(version -> version.age() >= 0 && !deleted.contains(version.id()))
        .sorted(Comparator.comparing(StoredVersion::age))
        .map(StoredVersion::id)
        .toList();
  }
}
