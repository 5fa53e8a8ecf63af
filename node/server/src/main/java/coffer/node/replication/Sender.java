package coffer.node.replication;

import coffer.stage.Backoff;
import coffer.stage.Reason;
import coffer.store.object.Objects.ListedVersion;
import coffer.store.replication.Destination;
import coffer.store.replication.Omission;
import coffer.store.replication.Outcome;
import coffer.store.replication.ReplicationState;
import coffer.store.replication.ReplicationStatus;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Carries out the tasks of one outbox: sends a version as it is now, and notes the outcome. */
final class Sender {
  private static final Backoff RETRY = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));

  private final Route route;
  private final List<Destination> destinations;
  private final List<String> named;
  private final SiteBudget.Share share;
  private final Listener listener;

  /** Hears how tasks go. */
  interface Listener {
    /** Stores an outcome, and blocks until it is durable. */
    void ended(Outcome outcome);

    /** No rule sends the version of a task now, although it waits. */
    void discarded();

    void leftOut(Omission omission);

    /** A change has been sent, and the replica keeps so much more of a lock, if anything. */
    void lockKept(Task change, Destination to, Set<Omission> kept);

    void refused(String key, String reason);

    void interrupted(String reason);
  }

  Sender(Route route, Listener listener) {
    this.route = route;
    this.listener = listener;
    destinations = route.destinations();
    named = route.configuration().destinations();
    share = route.budget().share();
  }

  /**
   * Returns when the tasks are done or refused, after however long an outage.
   *
   * @param tasks of one key, for its oldest version first
   */
  void run(List<Task> tasks) {
    if (destinations.isEmpty()) {
      listener.discarded();
    }
    for (var to : destinations) {
      var path =
          String.join("/", route.source().bucket().name(), to.bucket(), tasks.getFirst().key());
      route.budget().inTurn(path, () -> run(tasks, to));
    }
  }

  /**
   * The outcome of the last write is noted last, so that a crash leaves no old version on top for
   * good.
   */
  private void run(List<Task> tasks, Destination to) {
    var top = Optional.<Task>empty();
    var unnoted = Optional.<Outcome>empty();
    var arrived = new HashSet<String>();
    boolean hasJustWritten = false;
    for (var task : tasks) {
      if (task.need() == Task.Need.FOLLOWS && !hasJustWritten
          || task.need() == Task.Need.HIDDEN && newerAndArrived(task, to, arrived).isPresent()) {
        continue;
      }
      var transfer = new Transfer(route, listener, task, to, named);
      var outcome = patiently(task.bytes(), transfer::attempt);
      outcome
          .filter(ended -> ended.failure().isEmpty())
          .ifPresent(ended -> arrived.add(ended.versionId()));
      hasJustWritten = transfer.isOnTop();
      if (hasJustWritten) {
        unnoted.ifPresent(this::note);
        unnoted = outcome;
        top = Optional.of(task);
      } else {
        outcome.ifPresent(this::note);
      }
    }
    top.flatMap(task -> newerAndArrived(task, to, arrived)).ifPresent(newer -> putOnTop(newer, to));
    unnoted.ifPresent(this::note);
  }

  /**
   * In a plain store the last write is the latest version. If that write was late, being a
   * repetition, another rule's or a scan's, the newest version that had arrived is sent again.
   */
  private void putOnTop(ListedVersion hidden, Destination to) {
    var task = Task.of(Task.Need.HIDDEN, hidden);
    patiently(task.bytes(), new Transfer(route, listener, task, to, named)::attempt)
        .ifPresentOrElse(
            this::note,
            () ->
                listener.refused(
                    task.key(), "an older version hides a newer one that no rule sends"));
  }

  /** Among changes in their order, empty also if a still newer version will come out on top. */
  private Optional<ListedVersion> newerAndArrived(Task sent, Destination to, Set<String> arrived) {
    Predicate<ListedVersion> isThere =
        version -> {
          var state = ReplicationState.of(version);
          return arrived.contains(version.versionId())
              || state.replicaAt(to).isPresent()
              || state.at(to).equals(Optional.of(ReplicationStatus.COMPLETED));
        };
    Predicate<ListedVersion> isComing =
        version ->
            sent.need() == Task.Need.CREATED
                && ReplicationState.of(version)
                    .at(to)
                    .equals(Optional.of(ReplicationStatus.PENDING));
    return retried(
        () ->
            route
                .source()
                .history(sent.key())
                .takeWhile(version -> !version.versionId().equals(sent.versionId()))
                .filter(isThere.or(isComing))
                .findFirst()
                .filter(isThere));
  }

  private void note(Outcome outcome) {
    retried(
        () -> {
          listener.ended(outcome);
          return outcome;
        });
  }

  /**
   * Repeats work through all failures, within the rule's share of the site.
   *
   * @param bytes that it sends
   */
  <T> T patiently(long bytes, Supplier<T> work) {
    return retried(() -> share.use(bytes, work));
  }

  private <T> T retried(Supplier<T> work) {
    for (var pause = RETRY.first(); ; pause = RETRY.after(pause)) {
      try {
        return work.get();
      } catch (RuntimeException failure) {
        if (Thread.currentThread().isInterrupted()) {
          throw failure;
        }
        listener.interrupted(Reason.of(failure));
      }
      Waits.pause(pause);
    }
  }
}
