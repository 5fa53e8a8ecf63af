package coffer.node.runtime.pace;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The latency that clients have without background work, and the judge of each window against it.
 * It is learnt only from calm windows, in which no node worked above its floor. So it follows a
 * change of the clients' own load, but never the slowdown that it is there to limit. Knows no clock
 * and no thread.
 */
final class Baseline {
  /** So many windows without a request, or all that were seen, make a store idle. */
  private static final int IDLE_WINDOWS = 5;

  /** More than this in a window is a long transfer, whose request was counted when it began. */
  private static final long IDLE_TRAFFIC_BYTES = 1 << 20;

  private static final int CALM_WINDOWS_MIN = 2;
  private static final int CALM_WINDOWS_MAX = 4;
  private static final int AGE_WINDOWS_MAX = 90;

  /** The median, p90 and p99, as shares of slower requests. */
  private static final double[] TAILS = {0.5, 0.1, 0.01};

  /** No work tolerates twice the latency, so nobody asks how much more it is. */
  private static final int SHIFT_MAX = Latencies.BINS_PER_OCTAVE;

  private final Deque<Latencies> calm = new ArrayDeque<>();
  private Latencies usual = Latencies.NONE;
  private int age;
  private int emptyWindows = IDLE_WINDOWS;

  /** Judges the next window, and learns from it. */
  Headroom judge(Load window) {
    var requests = window.requests();
    if (++age > AGE_WINDOWS_MAX) {
      usual = Latencies.NONE;
    }
    if (window.hastySteps() > 0) {
      calm.clear();
    }
    if (requests.count() == 0) {
      return withoutRequests(window);
    }
    emptyWindows = 0;
    return window.hastySteps() > 0 ? compare(requests) : learn(requests);
  }

  private Headroom withoutRequests(Load window) {
    if (window.trafficBytes() > IDLE_TRAFFIC_BYTES) {
      emptyWindows = 0;
      return usual.count() == 0 ? new Headroom.Unmeasured() : new Headroom.Unchanged();
    }
    emptyWindows = Math.min(IDLE_WINDOWS, emptyWindows + 1);
    if (emptyWindows < IDLE_WINDOWS) {
      return new Headroom.Unchanged();
    }
    usual = Latencies.NONE;
    calm.clear();
    return new Headroom.Idle();
  }

  private Headroom learn(Latencies requests) {
    if (calm.size() == CALM_WINDOWS_MAX) {
      calm.removeFirst();
    }
    calm.addLast(requests);
    if (calm.size() < CALM_WINDOWS_MIN) {
      return usual.count() == 0 ? new Headroom.Unmeasured() : new Headroom.Unchanged();
    }
    usual = calm.stream().reduce(Latencies.NONE, Latencies::plus);
    age = 0;
    return new Headroom.Slowdown(1);
  }

  private Headroom compare(Latencies requests) {
    long comparable = 0;
    for (int kind = 0; kind < Latencies.KINDS; kind++) {
      comparable += usual.count(kind) > 0 ? requests.count(kind) : 0;
    }
    if (2 * comparable < requests.count()) {
      return new Headroom.Unmeasured();
    }
    int shift = 0;
    for (double tail : TAILS) {
      while (shift < SHIFT_MAX && slower(requests, tail, shift) > tail * comparable) {
        shift++;
      }
    }
    return new Headroom.Slowdown(Math.pow(2, (double) shift / Latencies.BINS_PER_OCTAVE));
  }

  /** Number of requests that lie more than {@code shift} bins above their kind's usual tail. */
  private long slower(Latencies requests, double tail, int shift) {
    long slower = 0;
    for (int kind = 0; kind < Latencies.KINDS; kind++) {
      if (usual.count(kind) > 0) {
        slower += requests.above(kind, usual.binBelow(kind, tail) + shift);
      }
    }
    return slower;
  }
}
