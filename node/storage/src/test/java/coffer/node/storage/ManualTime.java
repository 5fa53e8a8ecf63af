package coffer.node.storage;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A clock and a timer that move only when a test lets time pass. */
public final class ManualTime {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final List<Alarm> alarms = new ArrayList<>();
  private long nanos;

  private record Alarm(CompletableFuture<?> end, long dueNanos, Runnable otherwise) {}

  public long nanoTime() {
    return nanos;
  }

  public Clock clock() {
    InstantSource now = () -> START.plusNanos(nanos);
    return now.withZone(ZoneOffset.UTC);
  }

  /** Like the real timer, it lets go of a task, and of the cells that it holds, at the end. */
  public void unless(CompletableFuture<?> end, long delayNanos, Runnable otherwise) {
    var alarm = new Alarm(end, nanos + delayNanos, otherwise);
    alarms.add(alarm);
    var _ = end.whenComplete((_, _) -> alarms.remove(alarm));
  }

  void pass(Duration time) {
    nanos += time.toNanos();
    var due = alarms.stream().filter(alarm -> alarm.dueNanos <= nanos).toList();
    alarms.removeAll(due);
    due.stream().filter(alarm -> !alarm.end.isDone()).forEach(alarm -> alarm.otherwise.run());
  }
}
