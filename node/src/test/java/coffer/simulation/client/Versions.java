package coffer.simulation.client;

import coffer.store.bucket.QuotaUse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The history of a bucket with versioning, a quota and a queue for its events. Each write leaves a
 * version of its own, so a listing shows which of the failed writes have happened.
 */
final class Versions {
  private final long quotaBytes;

  /** The writes that may have happened, by their values. */
  private final Map<Integer, Write> writes = new HashMap<>();

  /** Each version that has been acknowledged or listed, by its id. */
  private final Map<String, Version> known = new LinkedHashMap<>();

  private final Set<String> doomed = new HashSet<>();
  private final Set<String> deleted = new HashSet<>();
  private final Set<Event> events = new HashSet<>();

  /**
   * @param value the number of its write; {@link Register#ABSENT} for a delete marker
   */
  record Version(String key, String id, int value, long bytes) {
    boolean isMarker() {
      return value == Register.ABSENT;
    }
  }

  /**
   * @param bytes 0 unless an object was created
   */
  record Event(Type type, String key, String versionId, long bytes) {
    enum Type {
      CREATED,
      MARKED,
      DELETED
    }

    static Event creating(Version version) {
      var type = version.isMarker() ? Type.MARKED : Type.CREATED;
      return new Event(type, version.key(), version.id(), version.bytes());
    }

    static Event deleting(Version version) {
      return new Event(Type.DELETED, version.key(), version.id(), 0);
    }
  }

  private record Write(String key, boolean marks, long begunNanos, long endedNanos) {}

  Versions(long quotaBytes) {
    this.quotaBytes = quotaBytes;
  }

  /** Notes a write that may take effect from now on. A delete marker has a number too. */
  void begin(int number, String key, boolean marks, long nanos) {
    writes.put(number, new Write(key, marks, nanos, Register.NEVER));
  }

  /** Notes that the quota has refused a write, which therefore must leave nothing. */
  void refused(int number) {
    writes.remove(number);
  }

  void acknowledged(int number, Version version, long nanos) {
    writes.computeIfPresent(
        number, (_, write) -> new Write(write.key(), write.marks(), write.begunNanos(), nanos));
    known.put(version.id(), version);
  }

  void beginDeletion(Version version) {
    doomed.add(version.id());
  }

  void deleted(Version version) {
    deleted.add(version.id());
  }

  void received(Event event) {
    events.add(event);
  }

  /** The versions that may still exist, the oldest first. */
  List<Version> undeleted() {
    return known.values().stream().filter(version -> !deleted.contains(version.id())).toList();
  }

  /** Objects if the versions that certainly exist at this moment do not fit into the quota. */
  List<String> excess() {
    var certain = known.values().stream().filter(one -> !doomed.contains(one.id())).toList();
    return excessOf(certain);
  }

  private List<String> excessOf(List<Version> versions) {
    long bytes = useOf(versions).bytes();
    return bytes > quotaBytes ? List.of(bytes + " bytes exceed " + quotaBytes) : List.of();
  }

  /**
   * @param reported empty if the store does not know it
   */
  static List<String> differenceOfUse(List<Version> listed, Optional<QuotaUse> reported) {
    return reported.equals(Optional.of(useOf(listed)))
        ? List.of()
        : List.of("the use is " + reported + ", and the versions have " + useOf(listed));
  }

  private static QuotaUse useOf(List<Version> versions) {
    return new QuotaUse(versions.stream().mapToLong(Version::bytes).sum(), versions.size());
  }

  /**
   * What no order of the requests explains. Call it while none is in progress.
   *
   * @param listed all versions of the bucket, the newest of each key first
   */
  List<String> contradictions(List<Version> listed) {
    var found = new ArrayList<>(excessOf(listed));
    known.values().stream()
        .filter(version -> !doomed.contains(version.id()) && !listed.contains(version))
        .forEach(version -> found.add(version + " is lost"));
    listed.stream()
        .filter(version -> deleted.contains(version.id()))
        .forEach(version -> found.add(version + " was deleted, and is back"));
    listed.forEach(version -> known.putIfAbsent(version.id(), version));
    var values = new HashSet<Integer>();
    for (var version : known.values()) {
      if (!isExplained(version) || (!version.isMarker() && !values.add(version.value()))) {
        found.add(version + " comes from no write, or from one that has another version");
      }
    }
    for (int at = 0; at < listed.size(); at++) {
      var newer = listed.get(at);
      listed.subList(at, listed.size()).stream()
          .filter(older -> older.key().equals(newer.key()) && endedBefore(newer, older))
          .forEach(older -> found.add(newer + " hides the later " + older));
    }
    return found;
  }

  private boolean isExplained(Version version) {
    if (!version.isMarker()) {
      var write = writes.get(version.value());
      return write != null && write.key().equals(version.key());
    }
    var key = version.key();
    return known.values().stream().filter(one -> one.isMarker() && one.key().equals(key)).count()
        <= writes.values().stream().filter(one -> one.marks() && one.key().equals(key)).count();
  }

  private boolean endedBefore(Version first, Version second) {
    var one = writes.get(first.value());
    var other = writes.get(second.value());
    return one != null && other != null && one.endedNanos() < other.begunNanos();
  }

  /** How the received events differ from what has happened, after {@link #contradictions}. */
  List<String> differencesOfEvents(List<Version> listed) {
    var due = known.values().stream().map(Event::creating).collect(Collectors.toSet());
    known.values().stream()
        .filter(version -> !listed.contains(version))
        .forEach(version -> due.add(Event.deleting(version)));
    var found = new ArrayList<String>();
    due.stream()
        .filter(one -> !events.contains(one))
        .forEach(one -> found.add(one + " is missing"));
    events.stream().filter(one -> !due.contains(one)).forEach(one -> found.add(one + " is false"));
    return found;
  }
}
