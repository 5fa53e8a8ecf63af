package coffer.node.backup.replication;

import coffer.node.config.remote.listing.State;
import coffer.node.config.remote.listing.Version;
import coffer.store.object.Objects.ListedVersion;
import coffer.store.object.TagSet;
import coffer.store.replication.ReplicationConfiguration;
import coffer.store.replication.ReplicationRule;
import coffer.store.replication.ReplicationState;
import coffer.store.replication.ReplicationStatus;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** What a scan has to send of one key. Pure functions; all lists have the oldest version first. */
record Comparison(ReplicationConfiguration configuration, ReplicationRule rule) {
  /** Whether this rule is the one that sends the version. A resync also sends replicas. */
  boolean selects(ListedVersion version) {
    return !ReplicationState.of(version).equals(ReplicationState.LIFECYCLE)
        && version
            .object()
            .map(configuration::rulesFor)
            .orElseGet(() -> configuration.rulesForMarker(version.key()))
            .contains(rule);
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
      } else if (isStale(version, replica)) {
        tasks.add(Task.of(Task.Need.STALE, version));
      }
    }
    return tasks;
  }

  /**
   * Any other store has to have the latest version on top, and gets the older ones that it is owed.
   *
   * @param hasLatest whether the last of {@code here} is the newest that the rule sends
   */
  List<Task> withPlainStore(List<ListedVersion> here, boolean hasLatest, List<Version> there) {
    var tasks = new ArrayList<Task>();
    for (var version : hasLatest ? here.subList(0, here.size() - 1) : here) {
      if (isOwed(version)) {
        tasks.add(Task.of(Task.Need.STALE, version));
      }
    }
    if (hasLatest) {
      var latest = here.getLast();
      if (there.isEmpty()) {
        // Some stores keep no delete marker for a key that they do not have.
        if (latest.object().isPresent() || isOwed(latest)) {
          tasks.add(Task.of(Task.Need.MISSING, latest));
        }
      } else if (!standsFor(latest, there.getLast())) {
        tasks.add(Task.of(Task.Need.MISSING, latest));
      } else if (isStale(latest, there.getLast())) {
        tasks.add(Task.of(Task.Need.STALE, latest));
      }
    }
    return tasks;
  }

  /** Where ETags cannot be compared, a version that was sent, of its size and no older, counts. */
  private boolean standsFor(ListedVersion version, Version replica) {
    return hasSameContent(version, replica)
        || is(version, ReplicationStatus.COMPLETED)
            && !replica.isMarker()
            && !replica.time().isBefore(version.lastModified().truncatedTo(ChronoUnit.SECONDS))
            && version
                .object()
                .filter(info -> !ReplicaHeaders.hasUsualEtag(info) && info.size() == replica.size())
                .isPresent();
  }

  private static boolean hasSameContent(ListedVersion version, Version replica) {
    return version
        .object()
        .map(info -> info.size() == replica.size() && info.etag().equals(replica.etag()))
        .orElse(replica.isMarker());
  }

  /** A retention that only the replica has is the default of its bucket, and stays. */
  private boolean isStale(ListedVersion version, Version replica) {
    if (isOwed(version) || version.object().isEmpty() || replica.state().isEmpty()) {
      return isOwed(version);
    }
    var info = version.object().get();
    var wanted = State.of(TagSet.of(info), info.headers());
    var found = replica.state().get();
    return !wanted.tags().equals(found.tags())
        || wanted.lock().isHeld() != found.lock().isHeld()
        || wanted.lock().retention().isPresent()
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
