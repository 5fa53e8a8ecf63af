package coffer.node.cluster.presence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.report.Edition;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.PeerView;
import coffer.node.cluster.report.Recency;
import coffer.node.cluster.status.ReportingNodes;
import coffer.node.peer.Contact;
import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerPath;
import coffer.node.peer.route.WireJson;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node {@code a} judges {@code c}, while {@code b} always answers. */
final class PeerMonitorTest {
  private final ReportingNodes cluster = new ReportingNodes();
  private final List<CompletableFuture<byte[]>> unanswered = new ArrayList<>();
  private final PeerTable table;
  private final PeerMonitor monitor;
  private long nanos;
  private boolean reports = true;
  private boolean callsHere;
  private boolean answersRaft;
  private long callsFromC;
  private boolean editions;
  private Contact contact = Contact.ANSWERING;

  PeerMonitorTest() {
    table = new PeerTable(() -> nanos);
    monitor = new PeerMonitor(table, cluster.members(), new Calls(), new NoNews());
  }

  private static final class NoNews implements PeerMonitor.Gossip {
    @Override
    public byte[] question() {
      return new byte[0];
    }

    @Override
    public void onAnswer(NodeReport report, long askedNanos) {}
  }

  private final class Calls implements FakePeerCalls {
    @Override
    public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
      if (reports || to.nodeId().equals("b")) {
        var edition = new Edition(1, report(to.nodeId()));
        var query = editions ? path.substring(PeerPath.STATUS_EDITION.text().length()) : "";
        return CompletableFuture.completedFuture(edition.answer(edition.formFor(query)));
      }
      unanswered.add(new CompletableFuture<>());
      return unanswered.getLast();
    }

    @Override
    public Contact contact(Member member) {
      return member.nodeId().equals("c") ? contact : Contact.ANSWERING;
    }
  }

  private NodeReport report(String id) {
    return Objects.requireNonNull(cluster.reports().byNode().get(id));
  }

  private byte[] json(String id) {
    return WireJson.text(report(id)).getBytes(StandardCharsets.UTF_8);
  }

  private void run(int seconds) {
    for (long tick = 0; tick < Duration.ofSeconds(seconds).dividedBy(PeerTable.TICK); tick++) {
      nanos += PeerTable.TICK.toNanos();
      callsFromC += callsHere ? 1 : 0;
      monitor.tick(id -> id.equals("c") ? callsFromC : nanos, _ -> answersRaft, report("a"));
    }
  }

  private PeerTable.Heard heard() {
    return table.heard(cluster.members());
  }

  private String judgement() {
    var heard = heard();
    if (heard.recency().slow().contains("c")) {
      return "slow";
    }
    return heard.byNode().containsKey("c") ? "up" : "down";
  }

  private void freeze() {
    run(2);
    reports = false;
    contact = Contact.SILENT;
    cluster.node("b").unheard = List.of("c");
  }

  @Test
  void missedQuestionKeepsTheReport() {
    run(2);
    reports = false;
    assertFalse(monitor.askAll().isDone());
    unanswered.getFirst().completeExceptionally(new PeerException.Unanswered("no answer"));
    assertEquals("up", judgement());
    assertEquals(Set.of("c"), heard().recency().late());
    reports = true;
    run(2);
    assertEquals(Recency.NONE, heard().recency());
  }

  @Test
  void stateIsSteadyOnlyWhileAllRepeatTheirReportsInTime() {
    editions = true;
    run(2);
    var steady = table.steadyState();
    run(5);
    assertTrue(steady.isPresent());
    assertEquals(steady, table.steadyState());
    reports = false;
    run(2);
    assertTrue(table.steadyState().isEmpty());
    unanswered.getFirst().complete(json("c"));
    assertTrue(table.steadyState().orElseThrow() > steady.orElseThrow());
  }

  @Test
  void busyNodeIsSlowAndKeepsItsReport() {
    run(2);
    reports = false;
    run(15);
    assertEquals("slow", judgement());
    assertEquals(Set.of("b", "c"), heard().byNode().keySet());
    assertEquals(3, unanswered.size(), "questions are limited");
    assertEquals(Set.of(), table.unheard());
    run(6);
    assertEquals("down", judgement(), "it has not reported for too long");
  }

  @Test
  void frozenNodeIsDownAndIsNotWaitedFor() {
    freeze();
    run(2);
    assertTrue(heard().byNode().containsKey("c"));
    assertEquals(Set.of("c"), table.unheard());
    run(1);
    assertEquals("down", judgement());
    assertTrue(monitor.askAll().isDone());
    assertEquals(Set.of("c"), heard().recency().newlyDown());
    run(10);
    assertEquals(Set.of(), heard().recency().newlyDown());
    contact = Contact.ANSWERING;
    reports = true;
    unanswered.forEach(
        call -> call.completeExceptionally(new PeerException.Unanswered("no answer")));
    run(1);
    assertEquals("up", judgement());
  }

  @Test
  void callsFromANodeShowThatItRuns() {
    freeze();
    callsHere = true;
    run(10);
    assertEquals("slow", judgement());
  }

  @Test
  void wordOfAnotherNodeCounts() {
    freeze();
    cluster.node("b").unheard = List.of();
    run(10);
    assertEquals("slow", judgement());
    cluster.node("b").unheard = List.of("c");
    run(2);
    assertEquals("down", judgement());
  }

  @Test
  void leaderThatIsFollowedRuns() {
    freeze();
    cluster.node("a").leader = "c";
    run(10);
    assertEquals("slow", judgement());
  }

  @Test
  void refusalIsDownAtOnce() {
    run(2);
    reports = false;
    var asked = monitor.askAll();
    contact = Contact.REFUSING;
    unanswered.getFirst().completeExceptionally(new PeerException.Unreached("no answer"));
    assertTrue(asked.isDone());
    assertEquals("down", judgement());
  }

  @Test
  void ownPauseMakesOnlyThisNodeSlow() {
    run(2);
    nanos += Duration.ofMinutes(1).toNanos();
    assertEquals(Set.of("a"), heard().recency().slow());
    reports = false;
    run(1);
    assertEquals("up", judgement());
    unanswered.getLast().complete(json("c"));
    assertEquals(Recency.NONE, heard().recency());
  }

  @Test
  void nodeIsNotDownBeforeItsFirstReport() {
    reports = false;
    run(6);
    assertEquals("slow", judgement());
    assertEquals(Set.of("c"), heard().unjudged());
    unanswered.getFirst().complete(json("c"));
    assertEquals(Set.of(), heard().unjudged());
  }

  @Test
  void answersToRaftShowThatANodeRuns() {
    freeze();
    answersRaft = true;
    run(10);
    assertEquals(PeerState.SLOW, table.state("c"));
    answersRaft = false;
    run(3);
    assertEquals(PeerState.DOWN, table.state("c"));
  }

  @ParameterizedTest
  @CsvSource({
    "true, ANSWERING, true",
    "false, ANSWERING, false",
    "true, SILENT, false",
    "false, SILENT, false"
  })
  void linkNeedsCallsInBothDirections(boolean calls, Contact answers, boolean linked) {
    assertFalse(table.isLinked("c"), "nothing is known yet");
    callsHere = true;
    run(2);
    callsHere = calls;
    contact = answers;
    run(2);
    assertTrue(table.isLinked("c"));
    run(1);
    assertEquals(linked, table.isLinked("c"));
    assertEquals(linked ? List.of() : List.of("c"), table.unlinked());
  }

  @Test
  void ownPauseBreaksNoLink() {
    callsHere = true;
    run(2);
    callsHere = false;
    nanos += Duration.ofMinutes(1).toNanos();
    run(1);
    assertEquals(List.of(), table.unlinked());
  }

  @Test
  void faultOfAPortLastsOnlyWhileItsNodeRuns() {
    var link = new PeerView.Link("c", PeerView.Port.RAFT);
    var brief = List.of(new PeerView.LinkFault(link, false));
    freeze();
    run(3);
    assertEquals(brief, monitor.linkFaults(Set.of(link)));
    run(5);
    assertEquals(brief, monitor.linkFaults(Set.of(link)), "nobody hears from it");
    cluster.node("b").unheard = List.of();
    run(2);
    assertEquals(brief, monitor.linkFaults(Set.of(link)));
    run(3);
    assertEquals(List.of(new PeerView.LinkFault(link, true)), monitor.linkFaults(Set.of(link)));
    assertEquals(List.of(), monitor.linkFaults(Set.of()));
    assertEquals(brief, monitor.linkFaults(Set.of(link)));
  }

  @Test
  void answerOfARemovedNodeLeavesNoRow() {
    run(2);
    reports = false;
    run(1);
    var last = json("c");
    cluster.nodes.remove("c");
    run(1);
    unanswered.getFirst().complete(last);
    assertEquals(1, table.reached());
    assertEquals(Set.of("b"), heard().byNode().keySet());
  }
}
