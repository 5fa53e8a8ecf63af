package coffer.node.index.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.PeerHandler.Call;
import coffer.node.peer.level.ClusterLevel;
import coffer.node.peer.level.Levels;
import coffer.node.peer.tls.NodeName;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class OutdatedCallersTest {
  private static final IndexReply DONE = new IndexReply.Done();

  private static IndexReply reply(int cluster, String caller) {
    var level = new ClusterLevel();
    level.become(new Levels(cluster, Map.of("first", 1, "second", 2, "third", 3)));
    var handler =
        new OutdatedCallers(
            level,
            call -> CompletableFuture.completedStage(new Answer.Whole(IndexCodec.encode(DONE))));
    var call = new Call(new NodeName("cluster", "zone1-az1", caller), "region", new byte[0]);
    var answer = handler.handle(call).toCompletableFuture().join();
    return IndexCodec.decodeReply(assertInstanceOf(Answer.Whole.class, answer).body());
  }

  @Test
  void memberBelowTheLevelIsToldWhy() {
    var refused = assertInstanceOf(IndexReply.Refused.class, reply(3, "second"));

    assertTrue(refused.message().contains("has feature level 3"), refused.message());
  }

  @Test
  void othersAreServed() {
    assertEquals(DONE, reply(3, "third"));
    assertEquals(DONE, reply(3, "joining"));
    assertEquals(DONE, reply(2, "first"), "it may be of level 2, and not have been asked yet");
  }
}
