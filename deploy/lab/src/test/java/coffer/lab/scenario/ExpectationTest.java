package coffer.lab.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.report.LostAnswer;
import coffer.lab.report.LostAnswers;
import coffer.lab.report.Report;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ExpectationTest {
  /** Of 10 requests one failed; writes paused for 2 s; one object is lost. */
  private static final Report REPORT = report(new Report.Totals(10, 12, 2, 1, 1, 0, 0));

  private static Report report(Report.Totals totals) {
    return new Report(
        "run",
        "2026-01-01T12:00:00Z",
        60,
        totals,
        0,
        2,
        List.of(),
        new Report.Timeline(1, new int[0], new int[0], Map.of(), new double[0], List.of()),
        List.of(
            new Report.Latency("", "", 9, 10, 100, 900, 1000, 0),
            new Report.Latency("GetObject", "", 5, 5, 50, 500, 600, 0)),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        new Report.Writes(0, false));
  }

  @ParameterizedTest
  @CsvSource({
    "no request fails, false, 1 of 10 requests failed",
    "no request fails after the SDK's retries, false, 1 of 10 requests failed",
    "p99 below 1 s, true, 900 ms",
    "p99 below 900ms, false, 900 ms",
    "p90 of GetObject below 60ms, true, 50 ms",
    "p50 of PutObject below 60ms, false, no such request succeeded",
    "writes go on within 2s, true, longest pause 2.0 s",
    "writes go on within 1.9s, false, longest pause 2.0 s",
    "no object lost, false, '1 lost, including b/k'"
  })
  void verdictsSayWhatWasFound(String expectation, boolean held, String found) {
    var verdict = Expectation.parse(expectation).check(REPORT, List.of("b/k"), LostAnswers.NONE);
    assertEquals(held, verdict.held());
    assertEquals(found, verdict.found());
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, true, 0 of 3 writes with a lost answer applied twice",
    "1, 1, false, '1 of 3 writes with a lost answer applied twice, such as PutObject b/k:"
        + " executed'",
    "0, 2, false, not tested: the requests leave it open for 2 of 3"
  })
  void doubledAndUnclearWritesBreakTheRun(int twice, int unclear, boolean held, String found) {
    var one = new LostAnswer("PutObject", "b", "k", "", "went on", LostAnswer.Applied.TWICE);
    var answers = new LostAnswers(3, 0, twice, unclear, List.of(one));
    var verdict = Expectation.parse("no write is applied twice").check(REPORT, List.of(), answers);
    assertEquals(held, verdict.held());
    assertTrue(verdict.found().startsWith(found), verdict::found);
  }

  @Test
  void withoutRequestsNothingIsShown() {
    var none = report(new Report.Totals(0, 0, 0, 0, 0, 0, 0));
    var verdict = Expectation.parse("no request fails").check(none, List.of(), LostAnswers.NONE);
    assertEquals("no request reached the lab", verdict.found());
    assertFalse(verdict.held());
  }
}
