package coffer.node.cluster.status;

import coffer.store.event.BoundedBacklog;
import coffer.store.event.Outboxes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The events that wait for a target; part of the {@link ClusterStatus}. That is public, so the
 * queues of all tenants count as one target, and so do the rules of a site.
 *
 * @param target such as {@code webhook/thumbnails} or {@code site/paris}, or {@code queues}
 * @param oldestSeconds the age of the oldest event
 * @param dropped events that were lost; back at 0 a day after the last event or acknowledgement
 * @param droppedLately whether one was lost since the operator's last acknowledgement, and not made
 *     up for
 */
public record TargetBacklog(
    String target,
    long events,
    long bytes,
    long oldestSeconds,
    long dropped,
    boolean droppedLately,
    boolean refusesWrites) {
  /** The target that stands for all queues. */
  public static final String QUEUES = "queues";

  private static final Duration DELAYED = Duration.ofMinutes(5);

  /** Sums up outboxes by target. */
  public static List<TargetBacklog> of(List<BoundedBacklog> outboxes, Instant now) {
    var targets = new TreeMap<String, TargetBacklog>();
    for (var outbox : outboxes) {
      var one = of(outbox, now);
      targets.merge(one.target, one, TargetBacklog::plus);
    }
    return List.copyOf(targets.values());
  }

  private static TargetBacklog of(BoundedBacklog outbox, Instant now) {
    var backlog = outbox.backlog();
    var target = Outboxes.targetOf(backlog.outbox());
    return new TargetBacklog(
        target.startsWith("queue/") ? QUEUES : target,
        backlog.entries(),
        backlog.bytes(),
        Math.max(0, Duration.between(backlog.oldest().orElse(now), now).toSeconds()),
        backlog.dropped(),
        backlog.dropped() > backlog.settled(),
        outbox.refusesWrites(now));
  }

  private TargetBacklog plus(TargetBacklog other) {
    return new TargetBacklog(
        target,
        events + other.events,
        bytes + other.bytes,
        Math.max(oldestSeconds, other.oldestSeconds),
        dropped + other.dropped,
        droppedLately || other.droppedLately,
        refusesWrites || other.refusesWrites);
  }

  /** A queue that its tenant does not read is no fault of the store. */
  static Stream<HealthCondition> conditions(List<TargetBacklog> all) {
    var queues = all.stream().filter(one -> one.target.equals(QUEUES)).toList();
    var pushed = all.stream().filter(one -> !one.target.equals(QUEUES)).toList();
    return Stream.of(
            about(
                ConditionKind.BACKLOG_FULL,
                all,
                TargetBacklog::refusesWrites,
                one -> 1,
                "Writes get SlowDown while the backlog of %s is at its limit."),
            about(
                ConditionKind.EVENTS_DROPPED,
                pushed,
                TargetBacklog::droppedLately,
                TargetBacklog::dropped,
                "Events for %s were dropped."),
            about(
                ConditionKind.EVENTS_DELAYED,
                pushed,
                one -> one.oldestSeconds >= DELAYED.toSeconds(),
                TargetBacklog::events,
                "Events for %s have waited for more than five minutes."),
            about(
                ConditionKind.MESSAGES_DROPPED,
                queues,
                TargetBacklog::droppedLately,
                TargetBacklog::dropped,
                "Messages for %s expired, or their queue was deleted or refused them."))
        .flatMap(part -> part);
  }

  private static Stream<HealthCondition> about(
      ConditionKind kind,
      List<TargetBacklog> targets,
      Predicate<TargetBacklog> applies,
      ToLongFunction<TargetBacklog> count,
      String summary) {
    var found = targets.stream().filter(applies).toList();
    var names = FirstFew.of(found.stream().map(TargetBacklog::target).toList());
    return kind.of(found.stream().mapToLong(count).sum(), summary.replace("%s", names));
  }

  /** A line for the status in a terminal. */
  String text() {
    var waiting =
        events == 0
            ? "none waiting"
            : "%d waiting, %s, the oldest for %d s"
                .formatted(events, ActivityText.size(bytes), oldestSeconds);
    return "  events %-20s %s%s\n"
        .formatted(target, waiting, dropped == 0 ? "" : ", " + dropped + " dropped");
  }
}
