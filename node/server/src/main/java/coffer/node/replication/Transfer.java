package coffer.node.replication;

import coffer.node.client.RemoteFailure;
import coffer.node.client.listing.Version;
import coffer.stage.Reason;
import coffer.store.event.ReplicationFailure;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.replication.Destination;
import coffer.store.replication.Omission;
import coffer.store.replication.Outcome;
import coffer.store.replication.Replica;
import coffer.store.replication.ReplicationRule;
import coffer.store.replication.ReplicationState;
import coffer.store.replication.ReplicationStatus;
import coffer.store.text.PercentCoding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The attempts to carry out one task for one destination. Each reads the version anew. For one
 * thread; blocks.
 */
final class Transfer {
  private static final Logger LOG = LoggerFactory.getLogger(Transfer.class);

  /** How many of the versions of a key are searched for what may have been sent meanwhile. */
  private static final int RECENT_VERSIONS = 64;

  private final Route route;
  private final Sender.Listener listener;
  private final Task task;
  private final Destination to;
  private final List<String> named;
  private final Upload upload = new Upload();
  private final FailureCount failures = new FailureCount();
  private final Set<Omission> kept = EnumSet.noneOf(Omission.class);
  private boolean isOnTop;

  /**
   * @param named see {@link Outcome#named}
   */
  Transfer(Route route, Sender.Listener listener, Task task, Destination to, List<String> named) {
    this.named = named;
    this.route = route;
    this.listener = listener;
    this.task = task;
    this.to = to;
  }

  /** Whether it has become the latest version of a store that orders versions by their arrival. */
  boolean isOnTop() {
    return isOnTop;
  }

  /** Empty if there is nothing to send. Fails in an outage. */
  Optional<Outcome> attempt() {
    var source = route.source();
    var outcome =
        task.isMarker()
            ? source.marker(task.key(), task.versionId()).flatMap(this::ofMarker)
            : source
                .version(task.key(), task.versionId())
                .flatMap(handle -> handle.whileHeld(() -> ofVersion(handle)));
    upload.abort();
    return outcome;
  }

  private Optional<Outcome> ofMarker(Instant time) {
    var state =
        route
            .source()
            .history(task.key())
            .limit(RECENT_VERSIONS)
            .filter(listed -> listed.versionId().equals(task.versionId()))
            .findFirst()
            .map(ReplicationState::of)
            .orElse(ReplicationState.NONE.with(to, ReplicationStatus.PENDING));
    return rule(Optional.empty(), state)
        .map(
            rule -> {
              var failure =
                  failureOf(
                      rule,
                      time,
                      receiver -> {
                        receiver.putMarker(
                            route.readers().of(rule, task.key(), Optional.empty()),
                            task.key(),
                            task.versionId(),
                            time);
                        isOnTop = receiver instanceof PlainReceiver;
                      });
              return Outcome.ofMarker(task.key(), task.versionId(), to, failure, named);
            });
  }

  private Optional<Outcome> ofVersion(Objects.Handle handle) {
    var info = handle.info();
    var state = ReplicationState.of(info);
    return rule(Optional.of(info), state)
        .map(
            rule -> {
              var version =
                  new SourceVersion(
                      handle,
                      rule,
                      () -> route.readers().of(rule, task.key(), Optional.of(info)),
                      route.streams());
              var made = new ArrayList<Replica>();
              var failure =
                  failureOf(
                      rule,
                      info.lastModified(),
                      receiver -> send(receiver, version, state).ifPresent(made::add));
              if (failure.isEmpty()) {
                reportKept();
              }
              var replica = made.stream().findAny().map(sent -> sent.withLockOf(info));
              replica.ifPresent(now -> count(info, state.replicaAt(to), now));
              return Outcome.of(info, to, failure, named).with(replica);
            });
  }

  private void reportKept() {
    if (task.isAboutState() && !task.isFromComparison()) {
      listener.lockKept(task, to, kept);
      return;
    }
    kept.forEach(listener::leftOut);
    if (kept.contains(Omission.LOCK_KEPT) && task.isFromComparison()) {
      LOG.info(
          "the replica of {}/{} version {} at {} keeps a stronger lock",
          route.source().bucket().name(),
          PercentCoding.encode(task.key(), true),
          task.versionId(),
          to.name());
    }
  }

  /** A resync counts what is recorded, so only what is new counts here. */
  private void count(ObjectInfo version, Optional<Replica> before, Replica now) {
    var known = before.map(replica -> replica.omissions(version)).orElse(Set.of());
    for (var omission : now.omissions(version)) {
      if (!known.contains(omission)
          || omission == Omission.RETENTION_KEPT && !task.isFromComparison()) {
        listener.leftOut(omission);
      }
    }
  }

  /** The rule that has yet to send the version. */
  private Optional<ReplicationRule> rule(Optional<ObjectInfo> version, ReplicationState state) {
    var rules = route.configuration();
    var rule =
        version.map(rules::rulesFor).orElseGet(() -> rules.rulesForMarker(task.key())).stream()
            .filter(any -> any.destination().equals(to))
            .findFirst();
    if (rule.isEmpty()) {
      if (state.isUnfinished()) {
        listener.discarded();
      }
      // A version that was never sent has been counted when it was made.
      if (!task.isAboutState() || state.at(to).isPresent()) {
        route
            .own()
            .flatMap(own -> rules.omission(own, task.key(), version))
            .ifPresent(listener::leftOut);
      }
    }
    return rule.filter(_ -> task.isFromComparison() || task.isAboutLock() || !isCompleted(state));
  }

  private boolean isCompleted(ReplicationState state) {
    return state.at(to).equals(Optional.of(ReplicationStatus.COMPLETED));
  }

  /** Returns the replica if it has an id of its own. */
  private Optional<Replica> send(Receiver receiver, SourceVersion version, ReplicationState state) {
    var _ = version.reader().get();
    // A listing may be older than the replica, and MinIO's leaves some keys out.
    boolean mayBeThere = task.isAboutState() || state.replicaAt(to).isPresent();
    var guard = new LockGuard(task.need(), kept::add);
    if (!isHidden(receiver, state) && mayBeThere && receiver.update(version, guard)) {
      return state.replicaAt(to);
    }
    if (task.isAboutLock() && isCompleted(state)) {
      // An earlier task has sent it whole, with this lock.
      return Optional.empty();
    }
    version.requireKey();
    var candidate =
        task.candidate()
            .filter(there -> !(there.isNull() && state.isUnfinished()) && isUnclaimed(there));
    if (candidate.isPresent() && receiver instanceof PlainReceiver plain) {
      try {
        var adopted = new Candidate(plain.bucket(), candidate.get()).asReplicaOf(version);
        if (adopted.isPresent()) {
          return Comparison.isFolder(version.info()) && candidate.get().isNull()
              ? Optional.empty()
              : adopt(plain, version.info(), adopted.get());
        }
      } catch (RemoteFailure unreadable) {
        if (unreadable.isPassing()) {
          throw unreadable;
        }
        // It has been sent, and nothing speaks against that. Without its id, nothing changes it.
        if (unreadable.status() == 403
            && state.replicaAt(to).isEmpty()
            && (isCompleted(state) || state.isReplica())) {
          return Optional.empty();
        }
      }
    }
    var made = receiver.put(version, upload, guard);
    isOnTop = receiver instanceof PlainReceiver;
    return made;
  }

  /** The id {@code null} is not recorded, since another version can get it. */
  private Optional<Replica> adopt(PlainReceiver receiver, ObjectInfo version, Replica replica) {
    receiver.requireEncrypted(replica);
    if (!replica.versionId().equals(Version.NULL)) {
      return Optional.of(replica);
    }
    count(version, Optional.empty(), replica);
    return Optional.empty();
  }

  /** Where the listing lacked the replica of the latest version, the destination is asked. */
  private boolean isHidden(Receiver receiver, ReplicationState state) {
    return task.need() == Task.Need.HIDDEN
        || task.need() == Task.Need.MISSING
            && receiver instanceof PlainReceiver plain
            && state
                .replicaAt(to)
                .filter(replica -> isLatest() && plain.hides(task.key(), replica))
                .isPresent();
  }

  private boolean isLatest() {
    return route
        .source()
        .history(task.key())
        .limit(1)
        .anyMatch(latest -> latest.versionId().equals(task.versionId()));
  }

  /** It may be the replica of a version that was sent after the comparison. */
  private boolean isUnclaimed(Version there) {
    return route
        .source()
        .history(task.key())
        .limit(RECENT_VERSIONS)
        .flatMap(listed -> ReplicationState.of(listed).replicaAt(to).stream())
        .noneMatch(replica -> replica.versionId().equals(there.id()));
  }

  private Optional<ReplicationFailure> failureOf(
      ReplicationRule rule, Instant written, Consumer<Receiver> sending) {
    var receiver = route.receivers().of(rule);
    try {
      sending.accept(receiver);
      return Optional.empty();
    } catch (RuntimeException failure) {
      if (!Refusal.is(failure)
          && !failures.blamesVersion(
              failure, upload.arrived(), () -> receiver.isUp(rule.prefix()))) {
        throw failure;
      }
      listener.refused(task.key(), Reason.of(failure));
      return Optional.of(
          new ReplicationFailure(
              rule.id(), to.bucket(), written, Refusal.codeOf(failure, task.isMarker())));
    }
  }
}
