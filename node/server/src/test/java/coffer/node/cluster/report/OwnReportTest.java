package coffer.node.cluster.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.ReportingNodes;
import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responders;
import coffer.node.peer.route.WireJson;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class OwnReportTest {
  private List<String> listeners = List.of();
  private final ReportingNodes cluster = new ReportingNodes();
  private long advance;
  private long nanos;
  private int built;
  private final OwnReport report = new OwnReport(this::build, Runnable::run, () -> nanos);

  private NodeReport build() {
    built++;
    var whole =
        ReportFigures.replace(
            Objects.requireNonNull(cluster.reports().byNode().get("a")),
            figure -> figure + advance);
    return whole.with(List.of(whole.groups().getFirst().with(listeners), whole.groups().getLast()));
  }

  private byte[] ask(String query, boolean current) {
    return report.answerRoutinely(query, _ -> current).toCompletableFuture().join();
  }

  @Test
  void manyQuestionsShareAReportUntilItIsOldOrHasMissedNews() {
    IntStream.range(0, 100).forEach(_ -> ask("", true));
    assertEquals(1, built);
    cluster.node("a").missing = 1;
    ask("", false);
    assertEquals(2, built);
    nanos += OwnReport.REUSED_MAX.toNanos();
    ask("", true);
    report.renewUnless(_ -> true);
    assertEquals(3, built);
  }

  @Test
  void repeatedAnswerDoesNotGrowWithTheListeners() {
    assertEquals(repeatedAnswerBytes(4), repeatedAnswerBytes(95));
  }

  private int repeatedAnswerBytes(int count) {
    var outdated = Edition.read(ask(Edition.FIRST_QUERY, true));
    listeners = IntStream.range(0, count).mapToObj(number -> "node" + number).toList();
    var known = outdated.next(ask(outdated.query(), false));
    assertEquals(listeners, known.report().groups().getFirst().listeners());
    cluster.node("a").missing ^= 1;
    var brief = ask(known.query(), false);
    assertEquals(report.last(), known.next(brief).report());
    assertFalse(known.next(brief).repeats(known));
    assertEquals(report.last(), parse(ask("", true)), "a plain query gets the whole report");
    return brief.length;
  }

  @Test
  void onlyFiguresAreSentWhileNothingElseChanges() {
    var known = Edition.read(ask(Edition.FIRST_QUERY, false));
    var same = known.next(ask(known.query(), false));
    assertTrue(same.repeats(known));
    advance = 7;
    var answer = ask(same.query(), false);
    assertTrue(answer.length < 100, answer.length + " bytes");
    assertNotEquals(same.report(), report.last());
    assertEquals(report.last(), same.next(answer).report());
    assertFalse(same.next(answer).repeats(same), "it has applied entries");
    assertThrows(
        IllegalArgumentException.class, () -> same.next(Arrays.copyOf(answer, answer.length + 8)));
  }

  @Test
  void editionFromBeforeARestartIsNotCurrent() {
    var known = Edition.read(ask(Edition.FIRST_QUERY, true));
    cluster.node("a").missing = 1;
    var restarted = new OwnReport(this::build, Runnable::run, () -> nanos);
    var answer = restarted.answerRoutinely(known.query(), _ -> true).toCompletableFuture().join();
    assertEquals(1, known.next(answer).report().missingRuns());
  }

  @Test
  void plainReportNeverCountsAsRepeated() {
    var known = Edition.read(ask("", true));
    assertEquals(report.last(), known.next(ask("", true)).report());
    assertFalse(known.next(ask("", true)).repeats(known));
  }

  @Test
  void repeatedReportIsBuiltLessOften() {
    ask("", false);
    ask("", false);
    long changes = report.changes();
    nanos += OwnReport.REUSED_MAX.toNanos();
    report.renewUnless(_ -> true);
    assertEquals(3, built);
    cluster.node("a").missing = 1;
    nanos += OwnReport.REPEATED_MAX.minus(OwnReport.REUSED_MAX).toNanos();
    report.renewUnless(_ -> true);
    assertEquals(changes + 1, report.changes());
  }

  private static NodeReport parse(byte[] json) {
    return WireJson.parse(json, NodeReport.class);
  }

  @Test
  void stoppingNodeRefusesTheQuestion() {
    var thread = Executors.newSingleThreadExecutor();
    var own = new OwnReport(() -> null, thread, System::nanoTime);
    thread.close();

    var responder = ReportRoutes.PLAIN.answerLater((_, _) -> own.answerAfresh());
    assertEquals(
        new Answer.Refused(PeerRefusal.UNAVAILABLE, "it is stopping"),
        Responders.answer(responder, new byte[0]));
  }
}
