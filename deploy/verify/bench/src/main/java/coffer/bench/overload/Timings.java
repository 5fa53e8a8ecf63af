package coffer.bench.overload;

import java.util.List;
import java.util.OptionalDouble;

/** The successful requests of a period, by {@link System#nanoTime}. */
record Timings(List<Request> requests) {
  /** When a request was sent and answered. */
  record Request(long sent, long answered) {}

  /** Returns the p99, in ms, of those sent in a period; empty if there are none. */
  OptionalDouble p99Millis(long from, long to) {
    var sorted =
        requests.stream()
            .filter(request -> request.sent >= from && request.sent < to)
            .mapToLong(request -> request.answered - request.sent)
            .sorted()
            .toArray();
    return sorted.length == 0
        ? OptionalDouble.empty()
        : OptionalDouble.of((double) sorted[(int) Math.ceil(sorted.length * 0.99) - 1] / 1e6);
  }

  /**
   * Returns the longest time of a period without an answer, in seconds; infinity if no request that
   * was sent in it has succeeded.
   */
  double longestPause(long from, long to) {
    if (requests.stream().noneMatch(request -> request.sent > from)) {
      return Double.POSITIVE_INFINITY;
    }
    long last = from;
    long longest = 0;
    for (long answered : requests.stream().mapToLong(Request::answered).sorted().toArray()) {
      longest = Math.max(longest, answered - last);
      last = Math.max(last, answered);
    }
    return (double) Math.max(longest, to - last) / 1e9;
  }
}
