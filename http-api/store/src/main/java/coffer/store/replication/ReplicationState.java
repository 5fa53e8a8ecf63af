package coffer.store.replication;

import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects.ListedVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What replication has noted in the row of a version or delete marker.
 *
 * @param text empty, {@code REPLICA}, {@code LIFECYCLE}, or {@code SITE/BUCKET=STATUS} for each
 *     destination and {@code SITE/BUCKET@ID} for each {@link Replica}, between spaces
 */
public record ReplicationState(String text) {
  /** Its name among the stored headers of a version. No request sets it, no response has it. */
  public static final String HEADER = "x-coffer-replication";

  /** No rule has applied to the version. */
  public static final ReplicationState NONE = new ReplicationState("");

  /** It has come from another site, and no rule sends it on. */
  public static final ReplicationState REPLICA = new ReplicationState("REPLICA");

  /** A delete marker that a lifecycle rule has added. It stays at its site. */
  public static final ReplicationState LIFECYCLE = new ReplicationState("LIFECYCLE");

  public static ReplicationState of(ObjectInfo version) {
    return of(version.headers());
  }

  public static ReplicationState of(ListedVersion listed) {
    return listed
        .object()
        .map(ReplicationState::of)
        .or(() -> listed.markerReplication().map(ReplicationState::new))
        .orElse(NONE);
  }

  /** The state among the stored headers of a version or upload. */
  public static ReplicationState of(Map<String, String> headers) {
    var text = headers.get(HEADER);
    return text == null ? NONE : new ReplicationState(text);
  }

  public boolean isReplica() {
    return equals(REPLICA);
  }

  /** Whether rules pass over the version, whatever their filters. */
  public boolean isExempt() {
    return isReplica() || equals(LIFECYCLE);
  }

  /** The status for one destination; empty if no rule has sent the version there. */
  public Optional<ReplicationStatus> at(Destination destination) {
    return Optional.ofNullable(statuses().get(destination.name()));
  }

  /** What GET and HEAD report: failed if any destination has, completed once all have. */
  public Optional<ReplicationStatus> status() {
    if (isReplica()) {
      return Optional.of(ReplicationStatus.REPLICA);
    }
    var all = statuses().values();
    if (all.contains(ReplicationStatus.FAILED)) {
      return Optional.of(ReplicationStatus.FAILED);
    }
    return all.contains(ReplicationStatus.PENDING)
        ? Optional.of(ReplicationStatus.PENDING)
        : all.stream().findAny();
  }

  /** Whether it is pending or has failed for a destination. */
  public boolean isUnfinished() {
    return statuses().values().stream().anyMatch(status -> status != ReplicationStatus.COMPLETED);
  }

  /** The state with another status for a destination; the same one if it {@link #isExempt}. */
  public ReplicationState with(Destination destination, ReplicationStatus status) {
    if (isExempt()) {
      return this;
    }
    var all = statuses();
    all.put(destination.name(), status);
    return ofStatuses(all);
  }

  /** Whether it is pending for a destination that is not among those with these names. */
  public boolean isPendingOutside(List<String> names) {
    var others = statuses();
    others.keySet().removeAll(names);
    return others.containsValue(ReplicationStatus.PENDING);
  }

  /** Without what is pending or has failed for destinations other than those with these names. */
  public ReplicationState owingOnly(List<String> names) {
    var all = statuses();
    boolean changed =
        all.entrySet()
            .removeIf(
                each ->
                    each.getValue() != ReplicationStatus.COMPLETED
                        && !names.contains(each.getKey()));
    return changed ? ofStatuses(all) : this;
  }

  /** Empty unless the version has been sent to a store that gave it another id. */
  public Optional<Replica> replicaAt(Destination destination) {
    var start = destination.name() + "@";
    return words()
        .filter(word -> word.startsWith(start))
        .findFirst()
        .map(word -> Replica.parse(word.substring(start.length())));
  }

  /** The state with the replica at a destination; the same one if it {@link #isExempt}. */
  public ReplicationState with(Destination destination, Replica replica) {
    var start = destination.name() + "@";
    return isExempt()
        ? this
        : joined(
            words().filter(word -> !word.startsWith(start)), Stream.of(start + replica.text()));
  }

  private ReplicationState ofStatuses(Map<String, ReplicationStatus> all) {
    return joined(
        all.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()),
        words().filter(word -> word.contains("@")));
  }

  private Stream<String> words() {
    return Stream.of(text.split(" ")).filter(word -> !word.isEmpty());
  }

  private static ReplicationState joined(Stream<String> some, Stream<String> others) {
    return new ReplicationState(Stream.concat(some, others).collect(Collectors.joining(" ")));
  }

  private Map<String, ReplicationStatus> statuses() {
    var all = new TreeMap<String, ReplicationStatus>();
    for (var each : text.split(" ", -1)) {
      int equals = each.indexOf('=');
      if (equals > 0) {
        all.put(each.substring(0, equals), ReplicationStatus.valueOf(each.substring(equals + 1)));
      }
    }
    return all;
  }
}
