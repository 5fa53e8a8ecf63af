package coffer.lab.report;

import coffer.lab.gateway.RequestRecord;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The requests that did not succeed at once, with all their attempts. A request whose last attempt
 * failed counts as failed for good until another follows. SDKs leave a conflict to the application,
 * so there the next write of the same object is that attempt, or for a deletion the next deletion.
 * Not thread-safe.
 */
final class RequestWays {
  private static final int OPEN_MAX = 10_000;
  private static final int KEPT_MAX = 300;
  private static final int ATTEMPTS_KEPT_MAX = 100;

  private final LinkedHashMap<String, List<RequestRecord>> open = new LinkedHashMap<>();
  private final Deque<List<RequestRecord>> ended = new ArrayDeque<>();
  private final Map<String, Long> failedByOperation = new HashMap<>();
  private long recovered;

  /** Returns the time from the first attempt on if the request has succeeded. */
  Optional<Duration> add(RequestRecord attempt, boolean failed) {
    var way = new ArrayList<>(resume(attempt.invocation()));
    if (attempt.call().mayConflict()) {
      way.addAll(resume(conflictOn(attempt)));
      way.sort(Comparator.comparing(RequestRecord::begin));
    }
    boolean repeats = !way.isEmpty();
    way.add(attempt);
    while (way.size() > ATTEMPTS_KEPT_MAX) {
      way.remove(1);
    }
    if (failed) {
      failedByOperation.merge(attempt.call().operation(), 1L, Long::sum);
      open.put(attempt.conflicted() ? conflictOn(attempt) : attempt.invocation(), way);
      if (open.size() > OPEN_MAX) {
        open.pollFirstEntry();
      }
      return Optional.empty();
    }
    if (!attempt.succeeded()) {
      return Optional.empty();
    }
    if (repeats) {
      recovered++;
    }
    if (repeats || !attempt.faults().isEmpty()) {
      ended.addLast(way);
      if (ended.size() > KEPT_MAX) {
        ended.removeFirst();
      }
    }
    return Optional.of(Duration.between(way.getFirst().begin(), attempt.end()));
  }

  /** Takes back the failure of a request, and returns its attempts; none if it is new. */
  private List<RequestRecord> resume(String request) {
    var before = open.remove(request);
    if (before == null) {
      return List.of();
    }
    failedByOperation.merge(before.getLast().call().operation(), -1L, Long::sum);
    return before;
  }

  private static String conflictOn(RequestRecord attempt) {
    var call = attempt.call();
    var change = call.operation().equals("DeleteObject") ? "deletion" : "write";
    return "conflict on the " + change + " of " + call.bucket() + "/" + call.key();
  }

  long failedCount() {
    return failedByOperation.values().stream().mapToLong(Long::longValue).sum();
  }

  long failedCount(String operation) {
    return failedByOperation.getOrDefault(operation, 0L);
  }

  long recoveredCount() {
    return recovered;
  }

  /** Returns the newest requests whose last attempt failed. */
  List<List<RequestRecord>> failed() {
    return open.values().stream().skip(Math.max(0, open.size() - KEPT_MAX)).toList();
  }

  /** Returns the newest requests that succeeded in spite of faults. */
  List<List<RequestRecord>> recovered() {
    return List.copyOf(ended);
  }
}
