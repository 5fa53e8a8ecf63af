package coffer.lab.report;

import static coffer.lab.report.SampleRequests.BEGIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.gateway.Change;
import coffer.lab.gateway.Content;
import coffer.lab.gateway.CustomerKey;
import coffer.lab.gateway.Execution;
import coffer.lab.gateway.RequestRecord;
import coffer.lab.gateway.S3Call;
import coffer.lab.report.LostAnswer.Applied;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Histories of requests, and what the lab makes of their lost answers. A history has steps such as
 * {@code put 1 lost}: a verb, the bytes, and then any of these words.
 *
 * <ul>
 *   <li>{@code lost}: the request was executed, and its answer lost.
 *   <li>{@code broken}: the node did not answer.
 *   <li>{@code refused}: its condition failed.
 *   <li>{@code retry}: it is an attempt of the last request that had no answer.
 *   <li>{@code elsewhere}: it is for another key.
 *   <li>A last word that begins with a slash: it is for the key after that.
 * </ul>
 */
final class LostAnswersTest {
  private static final String BLIND_APPEND = "append a lost, append a retry refused, get, append a";
  private static final Map<String, String> OPERATIONS =
      Map.of("get", "GetObject", "delete", "DeleteObject");

  private record Seen(RequestRecord attempt, Execution execution) {}

  private final Recording recording = new Recording("run", BEGIN);
  private int clock;
  private String unanswered = "";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          get, put 1 lost, put 1 retry refused, get, put 2 | TWICE | read it once and replaced it, as if its write had failed
          get, put 1 lost, put 1 refused, get, put 2 | TWICE | read it once and replaced it, as if its write had failed
          get, put 1 broken, put 1 retry refused, get, put 2 | TWICE | read it once and replaced it, as if its write had failed
          get, get, put 1 lost, put 1 retry refused, get, get, put 2 | TWICE | read it twice and replaced it, as if its write had failed
          get, put 1 lost, put 1 retry refused, get, get, put 2 | ONCE | read it twice and replaced it
          get, put 1 lost, put 1 retry refused, get | ONCE | read it once and left it as it was
          put 1 lost, put 1 retry refused | ONCE | neither read nor changed it
          put 1 lost, put 1 retry refused, get, put 2 | ONCE | read it once and replaced it
          put 1 lost, put 1 retry refused, put 1 | ONCE | wrote it again without reading it
          put 0, put 1 lost, put 1 retry refused, get, put 2 | UNCLEAR | read it once and replaced it
          get, put 1 lost, get, put 2 | UNCLEAR | read it once and replaced it
          get, put 1 lost, get, put 1 retry refused, get, get, put 2 | UNCLEAR | read it twice and replaced it, or another of its writers did
          get, put 9 refused, get, put 1 lost, put 1 retry refused, get, put 2 | UNCLEAR | read it once and replaced it, or another of its writers did
          append a lost, append a retry refused, get, append a | TWICE | appended the same bytes again
          append a lost, get, append a retry | TWICE | appended the same bytes again
          append a lost, append a retry refused, append b, append a | TWICE | appended the same bytes again
          append a lost, append a retry refused, get, append b | ONCE | read it once and appended other bytes
          append a, append a lost, append a retry refused, get, append a | UNCLEAR | appended the same bytes, as it often does
          put a lost, put a retry refused, put a elsewhere | TWICE | stored the same bytes again as other
          put a lost, put a retry refused, delete, put a elsewhere | ONCE | deleted it without reading it
          put a elsewhere, put a lost, put a retry refused, put a elsewhere | ONCE | neither read nor changed it
          get, append a lost, append a retry refused, get, append b | UNCLEAR | read it once and appended other bytes of the same length
          get, append a lost, append a retry refused, get, get, append b | ONCE | read it twice and appended other bytes
          put a lost /009.json, put a retry refused /009.json, put b /010.json | UNCLEAR | wrote 010.json without reading it
          put a lost /9, put a retry refused /9, get /9, put b /10 | ONCE | read it once and left it as it was
          put b /10, put a lost /9, put a retry refused /9 | ONCE | neither read nor changed it
          put a lost, put b, put a retry | TWICE | sent it again, and so undid a later write
          """)
  void theNextRequestsTellHowOftenAChangeWasApplied(String history, Applied applied, String next) {
    var answers = after(history);
    assertEquals(1, answers.count());
    assertEquals(next, answers.named().getFirst().next());
    assertEquals(applied, answers.named().getFirst().applied());
  }

  @ParameterizedTest
  @CsvSource({
    "'put a lost, put a retry lost, put a retry', 1",
    "'put a broken, put a retry', 0",
    "'put a broken, put b, put a retry refused, put a elsewhere', 0",
    "'get, put 1 refused, get, put 2', 0"
  })
  void harmlessRetriesAndLostRacesAreNotNamed(String history, int lost) {
    assertEquals(new LostAnswers(lost, 0, 0, 0, List.of()), after(history));
  }

  @Test
  void theRefusalOfANeedlessRetryIsNoFailure() {
    after("append a, append b lost, append b retry refused");
    var report = report();
    assertEquals(0, report.totals().failed());
    assertFalse(report.writes().failing());
    assertEquals(List.of("InvalidWriteOffset"), report.timeline().answers());
    after("append c refused");
    assertEquals(1, report().totals().failed());
  }

  @Test
  void theOrderOfArrivalCountsAndNotThatOfTheRecords() {
    steps(BLIND_APPEND).reversed().forEach(seen -> recording.add(seen.attempt, seen.execution));
    assertEquals(
        "PutObject b/k: executed, answer lost, retry refused (400 InvalidWriteOffset); the program"
            + " appended the same bytes again",
        recording.lostAnswers().named().getFirst().text());
  }

  @Test
  void aLongRunCountsAllAndNamesTheWorst() {
    for (int i = 0; i < RequestHistory.HALF * 2; i++) {
      steps("append %d lost, append %d retry refused".formatted(i, i))
          .forEach(seen -> recording.add(seen.attempt, seen.execution));
    }
    var answers = after(BLIND_APPEND);
    assertEquals(RequestHistory.HALF * 2 + 1, answers.refused());
    assertEquals(1, answers.twice());
    assertEquals(300, answers.named().size());
    assertEquals(Applied.TWICE, answers.named().getFirst().applied());
  }

  @Test
  void theReportOfARunIsAReportWithTheLostAnswers() throws IOException {
    var answers = after(BLIND_APPEND);
    var json = ReportPage.json(new RunReport(report(), answers, "coffer lab run"));
    assertTrue(json.contains("\"next\":\"appended the same bytes again\""), json);
    assertEquals(report().totals(), ReportPage.read(json).totals());
  }

  private Report report() {
    return recording.report(List.of(), 0, BEGIN.plusSeconds(1));
  }

  private LostAnswers after(String history) {
    steps(history).forEach(seen -> recording.add(seen.attempt, seen.execution));
    return recording.lostAnswers();
  }

  private List<Seen> steps(String history) {
    var steps = new ArrayList<Seen>();
    for (var step : history.split(", ")) {
      steps.add(step(List.of(step.split(" "))));
    }
    return steps;
  }

  private Seen step(List<String> words) {
    var verb = words.getFirst();
    var usual = words.contains("elsewhere") ? "other" : "k";
    var key = words.getLast().startsWith("/") ? words.getLast().substring(1) : usual;
    boolean retry = words.contains("retry");
    var invocation = retry ? unanswered : "request " + clock;
    int status = 200;
    var error = "";
    var execution = verb.equals("get") ? Execution.NONE : Execution.EXECUTED;
    if (words.contains("lost") || words.contains("broken")) {
      unanswered = invocation;
      status = 0;
      error = RequestRecord.RESET;
      execution = words.contains("lost") ? Execution.EXECUTED : Execution.POSSIBLE;
    } else if (words.contains("refused")) {
      status = verb.equals("append") ? 400 : 412;
      error = verb.equals("append") ? "InvalidWriteOffset" : "PreconditionFailed";
      execution = retry ? Execution.RETRY_REFUSED : Execution.NONE;
    }
    var call = new S3Call(OPERATIONS.getOrDefault(verb, "PutObject"), "b", key);
    var change =
        switch (verb) {
          case "put" -> new Change.Stored(key, Optional.of(content(words)));
          case "append" -> new Change.Appended(1, content(words));
          default -> Change.of(call);
        };
    return new Seen(
        new RequestRecord(
            BEGIN.plusMillis(clock++),
            Duration.ZERO,
            "zone1-az1",
            call,
            invocation,
            retry ? 2 : 1,
            0,
            status,
            error,
            "",
            0,
            0,
            List.of(),
            "",
            change,
            CustomerKey.NONE),
        execution);
  }

  private static Content content(List<String> words) {
    return new Content(1, words.get(1).hashCode());
  }
}
