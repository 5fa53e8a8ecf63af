package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.PeerHandler.Answer;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class OwnReportTest {
  private List<String> listeners = List.of();
  private long nanos;
  private int built;
  private final OwnReport report = new OwnReport(this::build, Runnable::run, () -> nanos);

  private NodeStatus build() {
    built++;
    var whole = new ReportingNodes().reports().byNode().get("a");
    return whole.with(List.of(whole.groups().getFirst().with(listeners), whole.groups().getLast()));
  }

  private byte[] ask(String query, boolean current) {
    var answer = report.answerRoutinely(query, _ -> current).toCompletableFuture().join();
    return ((Answer.Whole) answer).body();
  }

  @Test
  void manyQuestionsShareAReportUntilItIsOldOrHasMissedNews() {
    IntStream.range(0, 100).forEach(_ -> ask("", true));
    assertEquals(1, built);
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
    var outdated = report.last();
    listeners = IntStream.range(0, count).mapToObj(number -> "node" + number).toList();
    var first = parse(ask(KnownListeners.query(outdated), false));
    var known = KnownListeners.restore(first, outdated);
    assertEquals(listeners, known.groups().getFirst().listeners());

    var brief = ask(KnownListeners.query(known), true);
    assertEquals(known, KnownListeners.restore(parse(brief), known));
    assertEquals(known, parse(ask("", true)), "an earlier release gets the whole report");
    return brief.length;
  }

  private static NodeStatus parse(byte[] json) {
    return StatusPage.parse(json, NodeStatus.class);
  }

  @Test
  void stoppingNodeRefusesTheQuestion() {
    var thread = Executors.newSingleThreadExecutor();
    var own = new OwnReport(() -> null, thread, System::nanoTime);
    thread.close();

    assertEquals(
        new Answer.Refused(503, "it is stopping"), own.handle(null).toCompletableFuture().join());
  }
}
