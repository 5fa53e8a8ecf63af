package coffer.stage;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The time that one request spends in each {@link Step}. A request has one only while somebody
 * traces. It grows with the steps and not with their calls, and goes on after the answer, for calls
 * that a quorum or a hedge has overtaken. Thread-safe.
 */
public final class Timeline {
  /** Further steps are left out. */
  private static final int STEPS_MAX = 256;

  private final LongSupplier nanoTime;
  private final Map<Step, Calls> steps = new LinkedHashMap<>();
  private boolean answered;
  private long changedAt;

  /** How the calls of a step stand to the request's answer. */
  public enum State {
    DONE,
    /** A call ended after the answer. */
    OVERTAKEN,
    /** A call has not ended, so the times are lower bounds. */
    UNFINISHED
  }

  /**
   * The calls of one step.
   *
   * @param nanos during which at least one of them was in progress
   */
  public record Time(
      Step step, int calls, int failures, long nanos, long longestNanos, State state) {}

  private static final class Calls {
    private int count;
    private int failures;
    private int open;
    private long nanos;
    private long longest;
    private long countedUntil;
    private State state = State.DONE;

    private Calls(long begun) {
      countedUntil = begun;
    }
  }

  /**
   * Starts an empty timeline.
   *
   * @param nanoTime a monotonic clock
   */
  public Timeline(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    changedAt = nanoTime.getAsLong();
  }

  /** The timeline of the current thread's request; null unless that is timed. */
  public static @Nullable Timeline current() {
    var scope = RequestScope.current();
    return scope == null ? null : scope.timeline();
  }

  /** The scope of the current thread's request, for {@link #within}; null unless that is timed. */
  public static @Nullable RequestScope scope() {
    var scope = RequestScope.current();
    return scope == null || scope.timeline() == null ? null : scope;
  }

  /** Runs a task for the request of an earlier {@link #scope}, on any thread. */
  public static <T> T within(@Nullable RequestScope timed, Supplier<T> task) {
    return timed == null ? task.get() : RequestScope.call(timed, task);
  }

  /** As {@link RequestScope#keep}, but only for a request that is timed. */
  public static <T> CompletionStage<T> keep(CompletionStage<T> stage) {
    return current() == null ? stage : RequestScope.keep(stage);
  }

  long now() {
    return nanoTime.getAsLong();
  }

  synchronized void open(Step step, long begun) {
    var calls =
        steps.size() < STEPS_MAX
            ? steps.computeIfAbsent(step, _ -> new Calls(begun))
            : steps.get(step);
    if (calls != null) {
      calls.count++;
      if (calls.open++ == 0 && begun - calls.countedUntil > 0) {
        calls.countedUntil = begun;
      }
    }
  }

  synchronized void close(Step step, long begun, boolean failed) {
    changedAt = now();
    var calls = steps.get(step);
    if (calls != null) {
      calls.open--;
      calls.failures += failed ? 1 : 0;
      calls.longest = Math.max(calls.longest, changedAt - begun);
      calls.nanos = Math.max(calls.longest, calls.nanos + changedAt - calls.countedUntil);
      calls.countedUntil = changedAt;
      if (answered && calls.state == State.DONE) {
        calls.state = State.OVERTAKEN;
      }
    }
  }

  /** Adds a call that another node has just reported. */
  public synchronized void add(Step step, long nanos, boolean failed, boolean unfinished) {
    long begun = now() - nanos;
    open(step, begun);
    close(step, begun, failed);
    var calls = steps.get(step);
    if (calls != null && unfinished) {
      calls.state = State.UNFINISHED;
    }
  }

  /** Notes that the request has been answered. */
  public synchronized void answered() {
    answered = true;
  }

  /** Whether no call is in progress, and none has ended within that time. */
  public synchronized boolean isQuietFor(long nanos) {
    return now() - changedAt >= nanos && steps.values().stream().allMatch(calls -> calls.open == 0);
  }

  /** The steps so far, in the order of their first calls. */
  public synchronized List<Time> times() {
    long now = now();
    return steps.entrySet().stream().map(one -> time(one.getKey(), one.getValue(), now)).toList();
  }

  private static Time time(Step step, Calls calls, long now) {
    long running = calls.open == 0 ? 0 : now - calls.countedUntil;
    return new Time(
        step,
        calls.count,
        calls.failures,
        calls.nanos + running,
        Math.max(calls.longest, running),
        calls.open == 0 ? calls.state : State.UNFINISHED);
  }
}
