package coffer.simulation.cluster;

import coffer.simulation.scheduler.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Waits in simulated time. */
public final class Time {
  private static final long POLL_NANOS_MIN = 200_000_000;
  private static final long POLL_NANOS_MAX = 8_000_000_000L;

  private Time() {}

  public static Duration now() {
    return Duration.ofNanos(Scheduler.current().nanos());
  }

  public static void sleep(Duration duration) {
    Scheduler.current().block(duration.toNanos());
  }

  /** Polls until there are no objections or the time is over, and returns the last objections. */
  public static List<String> poll(Duration limit, Supplier<List<String>> objections) {
    return poll(limit, objections, Time::now, Time::sleep);
  }

  static List<String> poll(
      Duration limit,
      Supplier<List<String>> objections,
      Supplier<Duration> clock,
      Consumer<Duration> sleep) {
    var begun = clock.get();
    while (true) {
      List<String> found;
      try {
        found = objections.get();
      } catch (CompletionException failedRequest) {
        found = List.of(failedRequest.getMessage());
      }
      var waited = clock.get().minus(begun);
      if (found.isEmpty() || waited.compareTo(limit) >= 0) {
        return found;
      }
      sleep.accept(
          Duration.ofNanos(Math.clamp(waited.toNanos() / 3, POLL_NANOS_MIN, POLL_NANOS_MAX)));
    }
  }

  /** Fails the run unless the objections end in time. A request that fails is an objection too. */
  public static void require(String goal, Duration limit, Supplier<List<String>> objections) {
    Violation.unlessEmpty(goal, poll(limit, objections));
  }

  /** Repeats a request until it succeeds, and fails the run if it does not in time. */
  public static <T> T retry(String goal, Duration limit, Supplier<T> request) {
    var result = new AtomicReference<T>();
    require(
        goal,
        limit,
        () -> {
          result.set(request.get());
          return List.of();
        });
    return result.get();
  }
}
