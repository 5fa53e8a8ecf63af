package coffer.node.cluster.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.Responders;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RemovalNoticesTest {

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
        new RemovalNotices(Set::of, _ -> false, _ -> absent, () -> 7, List.of("new", "old"));
    var answer = Responders.answer(notices.responder(), body.getBytes(StandardCharsets.UTF_8));
    assertEquals(status, Responders.status(answer));
    assertEquals(
        status == 410 ? List.of("new", "old") : List.of(),
        answer instanceof Answer.Refused refused
            ? RemovalNotices.rootKeysIn(refused.detail())
            : List.of());
  }
}
