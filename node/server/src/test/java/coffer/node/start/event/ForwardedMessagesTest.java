package coffer.node.start.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.Responders;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.event.queue.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The calls of queues between two nodes, one of which is about to lead. */
final class ForwardedMessagesTest {
  private static final Member LEADER =
      new Member("a".repeat(32), "zone1-az1", "127.0.0.1", 1, "peer", Member.State.ACTIVE, "");
  private static final Messages.Receipt RECEIPT = new Messages.Receipt(Long.MAX_VALUE, -1);
  private static final Messages.Received RECEIVED =
      new Messages.Received(List.of(new Messages.Message(RECEIPT, "\"鍵\"\n", 1, 2, 3)), true);

  /** Notes its calls. */
  private record Noted(List<String> calls) implements Messages {
    @Override
    public Received receive(String queue, int limit, int hiddenSeconds) {
      calls.add("receive " + queue + " " + limit + " " + hiddenSeconds);
      return RECEIVED;
    }

    @Override
    public List<Extended> extend(String queue, List<Extension> extensions) {
      calls.add("extend " + queue + " " + extensions.equals(List.of(new Extension(RECEIPT, 5))));
      return List.of(Extended.TOO_LONG);
    }

    @Override
    public void delete(String queue, List<Long> sequences) {
      calls.add("delete " + queue + " " + sequences);
    }

    @Override
    public void purge(String queue) {
      calls.add("purge " + queue);
    }

    @Override
    public Counts count(String queue) {
      calls.add("count " + queue);
      if (calls.equals(List.of("count busy"))) {
        throw new CompletionException(new StoreException(Failure.BUSY));
      }
      return new Counts(4, 5);
    }
  }

  /** Hands each call to one node. */
  private static FakePeerCalls wireTo(ForwardedMessages node) {
    return (_, path, body, _) -> Responders.call(node.responders(), path, body);
  }

  @Test
  void eachCallIsCarriedOutOnceByTheNodeThatLeads() {
    var atLeader = new Noted(new ArrayList<>());
    var atFollower = new Noted(new ArrayList<>());
    var asked = new AtomicInteger();
    var leader =
        new ForwardedMessages(
            atLeader, () -> asked.incrementAndGet() > 1, Optional::empty, PeerCalls.NONE);
    var follower =
        new ForwardedMessages(atFollower, () -> false, () -> Optional.of(LEADER), wireTo(leader));

    assertEquals(RECEIVED, follower.receive("q", 10, 30));
    assertEquals(
        List.of(Messages.Extended.TOO_LONG),
        follower.extend("q", List.of(new Messages.Extension(RECEIPT, 5))));
    follower.delete("q", List.of(7L));
    follower.purge("q");
    assertEquals(new Messages.Counts(4, 5), follower.count("q"));

    assertEquals(
        List.of("receive q 10 30", "extend q true", "delete q [7]", "purge q", "count q"),
        atLeader.calls());
    assertEquals(List.of(), atFollower.calls());
    assertEquals(6, asked.get());
  }

  @Test
  void aBusyLeaderRefusesTheCallAndIsAskedAgain() {
    var atLeader = new Noted(new ArrayList<>());
    var leader = new ForwardedMessages(atLeader, () -> true, Optional::empty, PeerCalls.NONE);
    var follower =
        new ForwardedMessages(atLeader, () -> false, () -> Optional.of(LEADER), wireTo(leader));

    assertEquals(new Messages.Counts(4, 5), follower.count("busy"));
    assertEquals(List.of("count busy", "count busy"), atLeader.calls());
  }

  @Test
  void aCallWhoseReplyCannotBeReadIsNotRepeated() {
    var sent = new AtomicInteger();
    FakePeerCalls garbling =
        (_, _, _, _) -> CompletableFuture.completedStage(new byte[sent.incrementAndGet()]);
    var follower =
        new ForwardedMessages(
            new Noted(new ArrayList<>()), () -> false, () -> Optional.of(LEADER), garbling);
    assertThrows(CompletionException.class, () -> follower.receive("q", 10, 30));
    assertEquals(1, sent.get());
  }
}
