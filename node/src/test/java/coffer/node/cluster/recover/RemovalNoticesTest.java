package coffer.node.cluster.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.PeerHandler.Call;
import coffer.node.peer.PeerServer;
import coffer.node.peer.tls.NodeName;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RemovalNoticesTest {
  private static final Answer IDS = new Answer.Whole(new byte[0]);

  @ParameterizedTest
  @CsvSource({
    "joined, false, absent, true",
    "joined, true, present, false",
    "joined, true, no quorum, false",
    "joining, true, absent, false",
    "'', false, absent, false",
    "'', true, absent, true",
    "'', true, no quorum, false"
  })
  void onlyAQuorumRemovesANodeThatHasJoined(
      String body, boolean actsAsMember, String row, boolean told) {
    var absent =
        row.equals("no quorum")
            ? CompletableFuture.<Boolean>failedStage(new IllegalStateException(row))
            : CompletableFuture.completedStage(row.equals("absent"));
    var notices =
        new RemovalNotices(
            _ -> CompletableFuture.completedStage(IDS), _ -> false, _ -> absent, _ -> actsAsMember);
    var call = new Call(new NodeName("c", "z", "n"), "", body.getBytes(StandardCharsets.UTF_8));
    assertEquals(
        told ? new Answer.Refused(403, PeerServer.FENCED) : IDS,
        notices.handle(call).toCompletableFuture().join());
  }
}
