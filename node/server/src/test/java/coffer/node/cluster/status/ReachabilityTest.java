package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

/** Node {@code a} judges {@code c}, while {@code b} always answers. */
final class ReachabilityTest {
  private final ReportingNodes cluster = new ReportingNodes();
  private final List<CompletableFuture<byte[]>> unanswered = new ArrayList<>();
  private final Reachability reachability;
  private long nanos;
  private boolean reports = true;
  private boolean callsHere;
  private boolean editions;
  private Contact contact = Contact.ANSWERING;

  ReachabilityTest() {
    reachability =
        new Reachability(
            cluster.members(), new Calls(), () -> new byte[0], (_, _) -> {}, () -> nanos);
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

  private NodeStatus report(String id) {
    return Objects.requireNonNull(cluster.reports().byNode().get(id));
  }

  private byte[] json(String id) {
    return WireJson.text(report(id)).getBytes(StandardCharsets.UTF_8);
  }

  private void run(int seconds) {
    for (long tick = 0; tick < Duration.ofSeconds(seconds).dividedBy(Reachability.TICK); tick++) {
      nanos += Reachability.TICK.toNanos();
      reachability.tick(node -> callsHere && node.nodeId().equals("c"), report("a"));
    }
  }

  private String judgement() {
    var heard = reachability.heard();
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
    assertFalse(reachability.askAll().isDone());
    unanswered.getFirst().completeExceptionally(new PeerException.Unanswered("no answer"));
    assertEquals("up", judgement());
    assertEquals(Set.of("c"), reachability.heard().recency().late());
    reports = true;
    run(2);
    assertEquals(Recency.NONE, reachability.heard().recency());
  }

  @Test
  void stateIsSteadyOnlyWhileAllRepeatTheirReportsInTime() {
    editions = true;
    run(2);
    var steady = reachability.steadyState();
    run(5);
    assertTrue(steady.isPresent());
    assertEquals(steady, reachability.steadyState());
    reports = false;
    run(2);
    assertTrue(reachability.steadyState().isEmpty());
    unanswered.getFirst().complete(json("c"));
    assertTrue(reachability.steadyState().orElseThrow() > steady.orElseThrow());
  }

  @Test
  void busyNodeIsSlowAndKeepsItsReport() {
    run(2);
    reports = false;
    run(15);
    assertEquals("slow", judgement());
    assertEquals(Set.of("b", "c"), reachability.heard().byNode().keySet());
    assertEquals(3, unanswered.size(), "questions are limited");
    assertEquals(Set.of(), reachability.unheard());
    run(6);
    assertEquals("down", judgement(), "it has not reported for too long");
  }

  @Test
  void frozenNodeIsDownAndIsNotWaitedFor() {
    freeze();
    run(2);
    assertTrue(reachability.heard().byNode().containsKey("c"));
    assertEquals(Set.of("c"), reachability.unheard());
    run(1);
    assertEquals("down", judgement());
    assertTrue(reachability.askAll().isDone());
    assertEquals(Set.of("c"), reachability.heard().recency().newlyDown());
    run(10);
    assertEquals(Set.of(), reachability.heard().recency().newlyDown());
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
    var asked = reachability.askAll();
    contact = Contact.REFUSING;
    unanswered.getFirst().completeExceptionally(new PeerException.Unreached("no answer"));
    assertTrue(asked.isDone());
    assertEquals("down", judgement());
  }

  @Test
  void ownPauseMakesOnlyThisNodeSlow() {
    run(2);
    nanos += Duration.ofMinutes(1).toNanos();
    assertEquals(Set.of("a"), reachability.heard().recency().slow());
    reports = false;
    run(1);
    assertEquals("up", judgement());
    unanswered.getLast().complete(json("c"));
    assertEquals(Recency.NONE, reachability.heard().recency());
  }

  @Test
  void nodeIsNotDownBeforeItsFirstReport() {
    reports = false;
    run(6);
    assertEquals("slow", judgement());
    assertEquals(Set.of("c"), reachability.heard().unjudged());
    unanswered.getFirst().complete(json("c"));
    assertEquals(Set.of(), reachability.heard().unjudged());
  }
}
