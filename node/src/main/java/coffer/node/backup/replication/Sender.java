package coffer.node.backup.replication;

import coffer.kms.stage.Reason;
import coffer.node.config.remote.RemoteFailure;
import coffer.store.event.ReplicationFailure;
import coffer.store.object.Objects;
import coffer.store.object.Objects.ListedVersion;
import coffer.store.replication.Destination;
import coffer.store.replication.Outcome;
import coffer.store.replication.ReplicationConfiguration;
import coffer.store.replication.ReplicationRule;
import coffer.store.replication.ReplicationState;
import coffer.store.replication.ReplicationStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Carries out the tasks of one outbox: sends a version as it is now, and notes the outcome. */
final class Sender {
  private static final int NEWEST_PAGE = 8;

  private final Link link;
  private final LocalBucket source;
  private final ReplicationConfiguration configuration;
  private final List<String> destinations;
  private final Optional<ReplicationRule> own;
  private final Listener listener;
  private final Map<Destination, Receiver> receivers = new ConcurrentHashMap<>();

  /** Hears how tasks go. */
  interface Listener {
    /** Stores an outcome, and blocks until it is durable. */
    void ended(Outcome outcome);

    /** No rule sends the version of a task now. */
    void discarded();

    void refused(String key, String reason);

    void interrupted(String reason);
  }

  /**
   * @param own the rule of the outbox. If it has been deleted or renamed, its entries go by
   *     whatever rules now send their versions to the same site
   */
  Sender(
      Link link,
      LocalBucket source,
      ReplicationConfiguration configuration,
      Optional<ReplicationRule> own,
      Listener listener) {
    this.link = link;
    this.source = source;
    this.configuration = configuration;
    destinations = configuration.destinations();
    this.own = own;
    this.listener = listener;
  }

  /** Returns when the task is done or refused, after however long an outage. */
  void run(Task task) {
    var uploads = new HashMap<Destination, Upload>();
    link.inTurn(
        source.bucket().name() + "/" + task.key(),
        () -> {
          patiently(task.bytes(), () -> attempt(task, uploads));
          uploads.values().forEach(Upload::abort);
        });
  }

  /** Repeats work through all failures, refusals too. */
  <T> T patiently(long bytes, Supplier<T> work) {
    return link.patiently(bytes, listener::interrupted, () -> asOutage(work));
  }

  private static <T> T asOutage(Supplier<T> work) {
    try {
      return work.get();
    } catch (RemoteFailure failed) {
      throw new IllegalStateException(Reason.of(failed), failed);
    }
  }

  /** A destination that cannot be examined has not refused any version. */
  Receiver receiver(Destination destination) {
    var known = receivers.get(destination);
    if (known == null) {
      known =
          asOutage(
              () ->
                  Receiver.at(
                      link, destination.bucket(), source.bucket().name(), source::isCurrent));
      receivers.put(destination, known);
    }
    return known;
  }

  private List<Outcome> attempt(Task task, Map<Destination, Upload> uploads) {
    var outcomes = new ArrayList<Outcome>();
    if (task.isMarker()) {
      source
          .marker(task.key(), task.versionId())
          .ifPresent(
              time ->
                  ours(configuration.rulesForMarker(task.key()))
                      .forEach(rule -> outcomes.add(sendMarker(task, time, rule))));
    } else {
      source
          .version(task.key(), task.versionId())
          .ifPresent(
              version ->
                  ours(configuration.rulesFor(version.info())).stream()
                      .filter(rule -> task.isFromComparison() || !isCompleted(version, rule))
                      .forEach(rule -> outcomes.add(sendVersion(task, version, rule, uploads))));
    }
    outcomes.forEach(listener::ended);
    return outcomes;
  }

  private List<ReplicationRule> ours(List<ReplicationRule> rules) {
    var found =
        rules.stream()
            .filter(
                rule ->
                    own.map(known -> known.destination().equals(rule.destination()))
                        .orElse(rule.destination().site().equals(link.site().name())))
            .toList();
    if (found.isEmpty()) {
      listener.discarded();
    }
    return found;
  }

  private static boolean isCompleted(Objects.Handle version, ReplicationRule rule) {
    return ReplicationState.of(version.info())
        .at(rule.destination())
        .equals(Optional.of(ReplicationStatus.COMPLETED));
  }

  private Outcome sendMarker(Task task, Instant time, ReplicationRule rule) {
    var receiver = receiver(rule.destination());
    var failure =
        failureOf(
            task,
            rule,
            time,
            () -> {
              receiver.putMarker(task.key(), task.versionId(), time);
              keepNewestOnTop(task, receiver, rule);
            });
    return Outcome.ofMarker(
        task.key(), task.versionId(), rule.destination(), failure, destinations);
  }

  private Outcome sendVersion(
      Task task, Objects.Handle version, ReplicationRule rule, Map<Destination, Upload> uploads) {
    var receiver = receiver(rule.destination());
    var upload = uploads.computeIfAbsent(rule.destination(), to -> upload(to, task.key()));
    var failure =
        failureOf(
            task,
            rule,
            version.info().lastModified(),
            () -> {
              if (!task.isAboutState() || !receiver.update(version.info())) {
                receiver.put(version, rule, upload);
                keepNewestOnTop(task, receiver, rule);
              }
            });
    return Outcome.of(version.info(), rule.destination(), failure, destinations);
  }

  private Upload upload(Destination to, String key) {
    return new Upload(link, source, "/" + to.bucket() + "/" + key);
  }

  private Optional<ReplicationFailure> failureOf(
      Task task, ReplicationRule rule, Instant written, Runnable sending) {
    try {
      sending.run();
      return Optional.empty();
    } catch (RuntimeException failure) {
      if (!Refusal.is(failure)) {
        throw failure;
      }
      listener.refused(task.key(), Reason.of(failure));
      var code = Refusal.codeOf(failure, task.isMarker());
      return Optional.of(
          new ReplicationFailure(rule.id(), rule.destination().bucket(), written, code));
    }
  }

  /**
   * In a plain store the last write is the latest version. If that write was late, being a
   * repetition, another rule's or a scan's, the newest version that had arrived is sent again.
   */
  private void keepNewestOnTop(Task sent, Receiver receiver, ReplicationRule rule) {
    if (receiver instanceof CofferReceiver) {
      return;
    }
    var newer = newerAndArrived(sent, rule.destination());
    if (newer.isEmpty()) {
      return;
    }
    var id = newer.get().versionId();
    if (newer.get().object().isEmpty()) {
      receiver.putMarker(sent.key(), id, newer.get().lastModified());
      return;
    }
    source
        .version(sent.key(), id)
        .ifPresent(
            version -> {
              var by =
                  configuration.rulesFor(version.info()).stream()
                      .filter(any -> any.destination().equals(rule.destination()))
                      .findFirst()
                      .orElseThrow(
                          () ->
                              new Refusal(
                                  Refusal.NOT_ELIGIBLE,
                                  "it hides a newer version that no rule sends"));
              receiver.put(version, by, upload(rule.destination(), sent.key()));
            });
  }

  /** Empty also if a still newer version is pending, which will come out on top anyway. */
  private Optional<ListedVersion> newerAndArrived(Task sent, Destination destination) {
    var page = source.page(sent.key(), "", Optional.empty(), NEWEST_PAGE);
    while (true) {
      for (var version : page.versions()) {
        var status = ReplicationState.of(version).at(destination).orElse(ReplicationStatus.FAILED);
        if (!version.key().equals(sent.key())
            || version.versionId().equals(sent.versionId())
            || status == ReplicationStatus.PENDING) {
          return Optional.empty();
        }
        if (status == ReplicationStatus.COMPLETED) {
          return Optional.of(version);
        }
      }
      if (page.next().isEmpty()) {
        return Optional.empty();
      }
      page = source.page(sent.key(), page.next().get(), page.nextVersionId(), NEWEST_PAGE);
    }
  }
}
