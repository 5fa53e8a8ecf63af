package coffer.node.replication;

import coffer.node.client.listing.State;
import coffer.node.client.listing.Version;
import coffer.store.lock.ObjectLock;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects.ListedVersion;
import coffer.store.object.TagSet;
import coffer.store.replication.Omission;
import coffer.store.replication.ReplicationConfiguration;
import coffer.store.replication.ReplicationRule;
import coffer.store.replication.ReplicationState;
import coffer.store.replication.ReplicationStatus;
import coffer.store.replication.Revision;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** What a scan has to send of one key. All lists have the oldest version first. */
record Comparison(ReplicationConfiguration configuration, ReplicationRule rule) {
  private static final int CANDIDATES_MAX = 1000;

  /** Whether this rule is the one that sends the version. A resync also sends replicas. */
  boolean selects(ListedVersion version) {
    return !ReplicationState.of(version).equals(ReplicationState.LIFECYCLE)
        && version
            .object()
            .map(configuration::rulesFor)
            .orElseGet(() -> configuration.rulesForMarker(version.key()))
            .contains(rule);
  }

  /** Why the rule does not send a version, or what the replica that it has sent lacks. */
  Set<Omission> omissions(ListedVersion version) {
    var state = ReplicationState.of(version);
    if (state.equals(ReplicationState.LIFECYCLE)) {
      return Set.of(Omission.LIFECYCLE_MARKER);
    }
    return (selects(version)
            ? state
                .replicaAt(rule.destination())
                .flatMap(replica -> version.object().map(replica::omissions))
            : configuration.omission(rule, version.key(), version.object()).map(Set::of))
        .orElse(Set.of());
  }

  /** After events were dropped or discarded. */
  List<Task> pending(List<ListedVersion> here) {
    return here.stream()
        .filter(version -> is(version, ReplicationStatus.PENDING) || isInherited(version))
        .map(version -> Task.of(Task.Need.CREATED, version))
        .toList();
  }

  /** Another Coffer has to have every version, under the same id. */
  List<Task> withCoffer(List<ListedVersion> here, List<Version> there) {
    var byId = new HashMap<String, Version>();
    there.forEach(version -> byId.put(version.id(), version));
    var tasks = new ArrayList<Task>();
    for (var version : here) {
      var replica = byId.get(version.versionId());
      if (replica == null
          || !replica.time().equals(version.lastModified().truncatedTo(ChronoUnit.MILLIS))
          || !hasSameContent(version, replica)) {
        tasks.add(Task.of(Task.Need.MISSING, version));
      } else if (isStale(version, replica)
          || mayHaveLostRetention(version, replica)
          || !replica.isMarker() && replica.state().isEmpty()) {
        tasks.add(Task.of(Task.Need.STALE, version));
      }
    }
    return tasks;
  }

  /** Whether it has changed under a rule, and only its replica has a retention in force. */
  private static boolean mayHaveLostRetention(ListedVersion version, Version replica) {
    return version
            .object()
            .filter(info -> Revision.of(info) > 0 && !info.headers().containsKey(ObjectLock.MODE))
            .isPresent()
        && replica
            .state()
            .filter(found -> found.lock().retention().isPresent() && !hasEnded(found.lock()))
            .isPresent();
  }

  /** Whether a Coffer has a version on top that is newer than all of these, and so stays there. */
  static boolean isOvertaken(List<ListedVersion> here, List<Version> there) {
    return !there.isEmpty()
        && here.stream().noneMatch(version -> version.versionId().equals(there.getLast().id()))
        && !there.getLast().time().isBefore(here.getLast().lastModified());
  }

  /**
   * Any other store has to have every version under its recorded id, and the latest on top.
   *
   * @param hasLatest whether the last of {@code here} is the newest that the rule sends
   */
  List<Task> withPlainStore(
      List<ListedVersion> here,
      boolean hasLatest,
      List<Version> there,
      boolean requiresEncryption) {
    var unclaimed = new LinkedHashMap<String, Version>();
    there.stream()
        .filter(version -> !version.isMarker())
        .forEach(version -> unclaimed.put(version.id(), version));
    var replicas = new HashMap<String, Version>();
    for (var version : here) {
      ReplicationState.of(version)
          .replicaAt(rule.destination())
          .map(replica -> unclaimed.remove(replica.versionId()))
          .ifPresent(replica -> replicas.put(version.versionId(), replica));
    }
    var top = there.reversed().stream().findFirst();
    boolean lacksMarkers =
        there.stream().filter(Version::isMarker).count()
            < here.stream().filter(version -> version.object().isEmpty()).count();
    var tasks = new ArrayDeque<Task>();
    for (var version : here.reversed()) {
      boolean isLatest = hasLatest && version == here.getLast();
      if (version.object().isEmpty()) {
        tasks.addFirst(
            ofMarker(
                version, isLatest && top.filter(any -> !any.isMarker()).isPresent(), lacksMarkers));
        continue;
      }
      var replica = Optional.ofNullable(replicas.get(version.versionId()));
      var found = replica.or(() -> takeSimilar(version.object().get(), unclaimed));
      if (isLatest && found.isPresent() && !found.equals(top)) {
        tasks.addFirst(Task.of(Task.Need.HIDDEN, version));
      } else if (replica.isEmpty()) {
        tasks.addFirst(Task.of(Task.Need.MISSING, version).with(found));
      } else if (isStale(version, replica.get())
          || requiresEncryption && omissions(version).contains(Omission.UNENCRYPTED)) {
        tasks.addFirst(Task.of(Task.Need.STALE, version));
      }
    }
    return tasks.stream().dropWhile(task -> task.need() == Task.Need.FOLLOWS).toList();
  }

  /**
   * Some stores keep no marker for a key that they lack, or on another marker, so none has an id.
   */
  private Task ofMarker(ListedVersion marker, boolean isHidden, boolean lacksMarkers) {
    if (isOwed(marker)
        || lacksMarkers && ReplicationState.of(marker).at(rule.destination()).isEmpty()) {
      return Task.of(Task.Need.CREATED, marker);
    }
    return Task.of(isHidden ? Task.Need.HIDDEN : Task.Need.FOLLOWS, marker);
  }

  /** The newest of its size, by preference with its ETag, which under a KMS key says nothing. */
  private static Optional<Version> takeSimilar(
      ObjectInfo version, SequencedMap<String, Version> unclaimed) {
    var sized =
        unclaimed.reversed().values().stream()
            .limit(CANDIDATES_MAX)
            .filter(there -> there.size() == version.size())
            .toList();
    var found =
        sized.stream()
            .filter(there -> there.etag().equals(version.etag()))
            .findFirst()
            .or(() -> sized.stream().findFirst());
    found.ifPresent(there -> unclaimed.remove(there.id()));
    return found;
  }

  /** Whether it only stands for a folder. MinIO keeps no versions of those. */
  static boolean isFolder(ObjectInfo version) {
    return version.size() == 0
        && version.key().endsWith("/")
        && ObjectLock.of(version.headers()).equals(ObjectLock.NONE);
  }

  /** Stores refuse a retention that is over. */
  static boolean hasEnded(ObjectLock lock) {
    return lock.retention().filter(kept -> kept.until().isBefore(Instant.now())).isPresent();
  }

  private static boolean hasSameContent(ListedVersion version, Version replica) {
    return version
        .object()
        .map(info -> info.size() == replica.size() && info.etag().equals(replica.etag()))
        .orElse(replica.isMarker());
  }

  private boolean isStale(ListedVersion version, Version replica) {
    return isOwed(version)
        || version
            .object()
            .flatMap(info -> replica.state().filter(found -> differs(info, found)))
            .isPresent();
  }

  /** A retention that only the replica has is the default of its bucket, and stays. */
  static boolean differs(ObjectInfo version, State found) {
    var wanted = State.of(TagSet.of(version), version.headers());
    return !wanted.tags().equals(found.tags())
        || wanted.lock().isHeld() != found.lock().isHeld()
        || wanted.lock().retention().isPresent()
            && !hasEnded(wanted.lock())
            && !wanted.lock().retention().equals(found.lock().retention());
  }

  /** Whether it still waits for a destination that the rules no longer have. */
  private boolean isInherited(ListedVersion version) {
    var state = ReplicationState.of(version);
    return state.at(rule.destination()).isEmpty()
        && state.isUnfinished()
        && state.isPendingOutside(configuration.destinations());
  }

  private boolean isOwed(ListedVersion version) {
    return is(version, ReplicationStatus.PENDING) || is(version, ReplicationStatus.FAILED);
  }

  private boolean is(ListedVersion version, ReplicationStatus status) {
    return ReplicationState.of(version).at(rule.destination()).equals(Optional.of(status));
  }
}
