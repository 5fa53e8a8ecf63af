package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.store.event.Backlog;
import coffer.store.event.Bound;
import coffer.store.event.BoundedBacklog;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TargetBacklogTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private static BoundedBacklog waiting(String outbox, long seconds, Bound bound) {
    var oldest = Optional.of(NOW.minusSeconds(seconds));
    return new BoundedBacklog(
        new Backlog(outbox, 2, 600, 0, oldest, 0, 0, Optional.empty()), Optional.of(bound));
  }

  private static BoundedBacklog dropped(String outbox, long seconds, long settled) {
    var last = Optional.of(NOW.minusSeconds(seconds));
    return new BoundedBacklog(
        new Backlog(outbox, 0, 0, 0, Optional.empty(), 3, settled, last), Optional.empty());
  }

  private static List<String> conditions(BoundedBacklog... outboxes) {
    return TargetBacklog.conditions(TargetBacklog.of(List.of(outboxes), NOW))
        .map(condition -> condition.name() + " " + condition.count())
        .toList();
  }

  @Test
  void namesNoQueueAndNoBucket() {
    var outboxes =
        List.of(
            waiting("queue/000000000000/a", 1, Bound.USUAL),
            waiting("queue/111111111111/b", 9, Bound.USUAL),
            waiting("site/paris#photos/all", 4, Bound.USUAL));
    assertEquals(
        List.of(
            new TargetBacklog("queues", 4, 1200, 9, 0, false, false),
            new TargetBacklog("site/paris", 2, 600, 4, 0, false, false)),
        TargetBacklog.of(outboxes, NOW));
  }

  @Test
  void delayCountsOnlyForTargetsThatTheStoreSendsTo() {
    assertEquals(List.of(), conditions(waiting("webhook/a", 299, Bound.USUAL)));
    assertEquals(List.of(), conditions(waiting("queue/000000000000/a", 300, Bound.USUAL)));
    assertEquals(List.of("EVENTS_DELAYED 2"), conditions(waiting("webhook/a", 300, Bound.USUAL)));
  }

  @Test
  void dropsShowUntilTheyAreSettled() {
    assertEquals(List.of("EVENTS_DROPPED 3"), conditions(dropped("webhook/a", 9_000_000, 0)));
    assertEquals(List.of("MESSAGES_DROPPED 3"), conditions(dropped("queue/0/a", 1, 0)));
    assertEquals(List.of(), conditions(dropped("webhook/a", 1, 3), dropped("site/b#c", 1, 3)));
  }

  @Test
  void backlogIsFullByAgeOrBytes() {
    var full = List.of("BACKLOG_FULL 1");
    assertEquals(full, conditions(waiting("webhook/a", 60, new Bound(60, 1 << 20, true))));
    assertEquals(full, conditions(waiting("webhook/a", 1, new Bound(60, 700, true))));
    assertEquals(List.of(), conditions(waiting("webhook/a", 1, new Bound(60, 1 << 20, true))));
    assertEquals(full, conditions(waiting("queue/0/a", 1, new Bound(60, 700, false))));
    assertEquals(List.of(), conditions(waiting("queue/0/a", 60, new Bound(60, 1 << 20, false))));
  }
}
