package coffer.lab.report;

import coffer.lab.gateway.Execution;
import coffer.lab.gateway.RequestRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The figures of all requests since a begin. Its size does not grow with their number. */
final class Recording {
  private static final String ALL = "";

  private record Place(String operation, String zone) implements Comparable<Place> {
    @Override
    public int compareTo(Place other) {
      int operations = operation.compareTo(other.operation);
      return operations == 0 ? zone.compareTo(other.zone) : operations;
    }
  }

  private final String title;
  private final Instant began;
  private final TimelineSlots timeline = new TimelineSlots();
  private final RequestWays ways = new RequestWays();
  private final WritePauses pauses = new WritePauses();
  private final WrittenObjects written = new WrittenObjects();
  private final RequestHistory history = new RequestHistory();
  private final Map<String, LatencyHistogram> requests = new TreeMap<>();
  private final Map<Place, LatencyHistogram> attempts = new TreeMap<>();
  private Instant last;
  private long attemptCount;
  private long retries;
  private long sent;
  private long received;

  Recording(String title, Instant began) {
    this.title = title;
    this.began = began;
    this.last = began;
  }

  synchronized void add(RequestRecord attempt, Execution execution) {
    boolean failed = execution.failed(attempt);
    attemptCount++;
    retries += attempt.attempt() > 1 ? 1 : 0;
    sent += attempt.sent();
    received += attempt.received();
    last = attempt.end().isAfter(last) ? attempt.end() : last;
    var operation = attempt.call().operation();
    timeline.add(Duration.between(began, attempt.end()), attempt, failed);
    pauses.add(attempt, failed);
    history.add(attempt, execution);
    written.add(attempt);
    attempts
        .computeIfAbsent(new Place(operation, attempt.zone()), any -> new LatencyHistogram())
        .add(attempt.latency());
    ways.add(attempt, failed)
        .ifPresent(
            waited -> {
              requests.computeIfAbsent(ALL, any -> new LatencyHistogram()).add(waited);
              requests.computeIfAbsent(operation, any -> new LatencyHistogram()).add(waited);
            });
  }

  Instant began() {
    return began;
  }

  LostAnswers lostAnswers() {
    return history.lostAnswers();
  }

  WrittenObjects written() {
    return written;
  }

  /**
   * @param now the end of the report
   */
  synchronized Report report(List<Report.FaultSpan> faults, int inProgress, Instant now) {
    var length = Duration.between(began, now);
    return new Report(
        title,
        began.toString(),
        seconds(length),
        new Report.Totals(
            attemptCount - retries,
            attemptCount,
            retries,
            ways.failedCount(),
            ways.recoveredCount(),
            sent,
            received),
        inProgress,
        seconds(pauses.longest(now)),
        faults,
        timeline.upTo(length),
        latency(),
        attemptLatency(),
        ways.failed().stream().map(this::way).toList(),
        ways.recovered().stream().map(this::way).toList(),
        List.of(),
        pauses.writes());
  }

  private List<Report.Latency> latency() {
    var rows = new ArrayList<Report.Latency>();
    requests.forEach(
        (operation, latencies) -> {
          long failed = operation.equals(ALL) ? ways.failedCount() : ways.failedCount(operation);
          rows.add(latencies.row(operation, ALL, failed));
        });
    return rows;
  }

  private List<Report.Latency> attemptLatency() {
    var rows = new ArrayList<Report.Latency>();
    attempts.forEach(
        (place, latencies) -> rows.add(latencies.row(place.operation(), place.zone(), 0)));
    return rows;
  }

  private Report.Way way(List<RequestRecord> attempts) {
    var first = attempts.getFirst();
    return new Report.Way(
        first.call().operation(),
        first.call().bucket(),
        first.call().key(),
        first.client(),
        attempts.stream().map(this::step).toList());
  }

  private Report.Step step(RequestRecord attempt) {
    var status = attempt.status() == 0 ? "" : Integer.toString(attempt.status());
    var error = attempt.error().equals(status) ? "" : " " + attempt.error();
    return new Report.Step(
        attempt.attempt(),
        seconds(Duration.between(began, attempt.begin())),
        attempt.latency().toNanos() / 1e6,
        attempt.zone(),
        (status + error).strip(),
        attempt.failed(),
        attempt.faults());
  }

  static double seconds(Duration time) {
    return time.toMillis() / 1000.0;
  }
}
