package coffer.lab.report;

import static coffer.lab.report.SampleRequests.BEGIN;
import static coffer.lab.report.SampleRequests.request;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.gateway.Execution;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RecordingTest {
  private static final String FAULT = "slow-down 50%";

  private final Recording recording = new Recording("run", BEGIN);

  @Test
  void retriesAreToldApartFromNewRequests() {
    recording.add(request("GetObject", "a", 1, 0, 10, 503, FAULT), Execution.NONE);
    recording.add(request("GetObject", "a", 2, 100, 10, 200, ""), Execution.NONE);
    recording.add(request("GetObject", "b", 1, 0, 10, 200, ""), Execution.NONE);
    var report = report(1000);
    assertEquals(new Report.Totals(2, 3, 1, 0, 1, 0, 0), report.totals());
    assertEquals(1, sum(report.timeline().succeeded()));
    assertEquals(1, sum(report.timeline().retried()));
    assertEquals(1, sum(report.timeline().errors().getOrDefault("SlowDown", new int[0])));
    assertEquals(110, report.latency().getFirst().max());
    var way = report.recovered().getFirst();
    assertEquals(
        List.of("503 SlowDown", "200"), way.attempts().stream().map(Report.Step::outcome).toList());
    assertEquals(List.of(FAULT), way.attempts().getFirst().faults());
  }

  private static int sum(int[] counts) {
    return Arrays.stream(counts).sum();
  }

  @Test
  void requestsWithoutASuccessfulAttemptFailedForGood() {
    for (int attempt = 1; attempt <= 3; attempt++) {
      recording.add(
          request("PutObject", "a", attempt, attempt * 100L, 10, 0, FAULT), Execution.NONE);
    }
    recording.add(request("GetObject", "missing", 1, 0, 10, 404, ""), Execution.NONE);
    var report = report(1000);
    assertEquals(1, report.totals().failed());
    assertEquals(3, report.failed().getFirst().attempts().size());
  }

  @Test
  void percentilesAreAtMostASixteenthOff() {
    for (int i = 1; i <= 1000; i++) {
      recording.add(request("GetObject", "k" + i, 1, 0, i, 200, ""), Execution.NONE);
    }
    var all = report(1000).latency().getFirst();
    assertEquals(500, all.p50(), 500 / 16.0);
    assertEquals(990, all.p99(), 990 / 16.0);
    assertEquals(1000, all.max());
  }

  @Test
  void longRecordingsKeepTheirSize() {
    for (int minute = 0; minute < 600; minute++) {
      recording.add(
          request("GetObject", "k" + minute, 1, minute * 60_000L, 1, 200, ""), Execution.NONE);
    }
    var timeline = report(36_000_000).timeline();
    assertEquals(600, sum(timeline.succeeded()));
    assertTrue(timeline.succeeded().length <= 600);
  }

  @Test
  void aPauseOfWritesIsCountedWhileTheApplicationTries() {
    recording.add(request("PutObject", "a", 1, 0, 10, 200, ""), Execution.NONE);
    recording.add(request("PutObject", "b", 1, 60_000, 10, 200, ""), Execution.NONE);
    assertEquals(0.01, report(100_000).writePause());
    recording.add(request("PutObject", "c", 1, 70_000, 500, 0, ""), Execution.NONE);
    recording.add(request("PutObject", "c", 2, 73_000, 500, 200, ""), Execution.NONE);
    assertEquals(3.5, report(100_000).writePause());
    recording.add(request("PutObject", "d", 1, 80_000, 500, 0, ""), Execution.NONE);
    assertEquals(20, report(100_000).writePause());
  }

  @Test
  void objectsThatMustBeThereAreRemembered() {
    recording.add(request("PutObject", "kept", 1, 0, 10, 200, ""), Execution.NONE);
    recording.add(request("PutObject", "refused", 1, 0, 10, 403, ""), Execution.NONE);
    recording.add(request("PutObject", "lost answer", 1, 0, 10, 0, ""), Execution.NONE);
    recording.add(request("PutObject", "deleted", 1, 0, 10, 200, ""), Execution.NONE);
    recording.add(request("DeleteObject", "deleted", 1, 20, 10, 204, ""), Execution.NONE);
    var found = new java.util.ArrayList<String>();
    recording.written().forEach((name, state) -> found.add(name.key()));
    assertEquals(List.of("kept"), found);
  }

  @Test
  void eitherOfTwoWritesAtTheSameTimeMayRemain() {
    recording.add(request("PutObject", "a", 1, 0, 100, 200, ""), Execution.NONE);
    recording.add(request("PutObject", "a", 1, 50, 100, 0, ""), Execution.NONE);
    recording.written().forEach((name, state) -> assertTrue(state.allows("another")));
    recording.add(request("PutObject", "a", 1, 500, 100, 200, ""), Execution.NONE);
    recording.written().forEach((name, state) -> assertFalse(state.allows("another")));
  }

  @Test
  void aRetryThatOverlapsItsFirstAttemptMustBeThere() {
    recording.add(request("PutObject", "retried", 1, 0, 500, 0, ""), Execution.NONE);
    recording.add(request("PutObject", "retried", 2, 400, 200, 200, ""), Execution.NONE);
    recording.add(request("DeleteObject", "raced", 1, 0, 500, 204, ""), Execution.NONE);
    recording.add(request("PutObject", "raced", 1, 400, 200, 200, ""), Execution.NONE);
    var found = new java.util.ArrayList<String>();
    recording.written().forEach((name, state) -> found.add(name.key()));
    assertEquals(List.of("retried"), found);
  }

  @Test
  void namesStayTextInThePage() throws IOException {
    var name = "</script><script>alert(1)</script>";
    recording.add(request("GetObject", name, 1, 0, 10, 503, FAULT), Execution.NONE);
    var report = report(1000);
    var page = ReportPage.html(report, false);
    assertFalse(page.contains(name));
    assertFalse(page.contains("http://") && !page.contains("http://www.w3.org/2000/svg"));
    assertFalse(page.contains("https://"));
    assertEquals(name, ReportPage.read(ReportPage.json(report)).failed().getFirst().key());
  }

  private Report report(long millis) {
    var fault = new Report.FaultSpan(FAULT, 0, 1, false, new Report.Contact(0, 0, ""));
    return recording.report(List.of(fault), 0, BEGIN.plus(Duration.ofMillis(millis)));
  }
}
