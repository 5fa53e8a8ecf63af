package coffer.node.cluster.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.PeerHandler.Call;
import coffer.node.peer.tls.NodeName;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RemovalNoticesTest {
  private static final Answer IDS = new Answer.Whole(new byte[0]);

  @ParameterizedTest
  @CsvSource({
    "0, absent, 410",
    "7, absent, 410",
    "8, absent, 200",
    "7, present, 200",
    "7, no quorum, 200",
    "starting, absent, 200",
    "'', absent, 200",
  })
  void onlyAQuorumRemovesANodeThatHasJoined(String body, String row, int status) {
    var absent =
        row.equals("no quorum")
            ? CompletableFuture.<Boolean>failedStage(new IllegalStateException(row))
            : CompletableFuture.completedStage(row.equals("absent"));
    var notices =
        new RemovalNotices(
            _ -> CompletableFuture.completedStage(IDS),
            _ -> false,
            _ -> absent,
            () -> 7,
            List.of("new", "old"));
    var call = new Call(new NodeName("c", "z", "n"), "", body.getBytes(StandardCharsets.UTF_8));
    var answer = notices.handle(call).toCompletableFuture().join();
    assertEquals(status, answer instanceof Answer.Refused refused ? refused.status() : 200);
    assertEquals(
        status == 410 ? List.of("new", "old") : List.of(),
        answer instanceof Answer.Refused refused
            ? RemovalNotices.rootKeysIn(refused.message())
            : List.of());
  }
}
