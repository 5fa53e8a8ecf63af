package coffer.node.cluster.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.DataFolder;
import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.PeerNode;
import coffer.node.peer.Responders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeyWitnessTest {
  @TempDir Path data;

  private static boolean confirms(KeyWitness witness, String body) {
    var answer = Responders.answer(witness.responder(), body.getBytes(StandardCharsets.UTF_8));
    return answer instanceof Answer.Whole;
  }

  @Test
  void onlyAMemberWithTheKeyConfirmsAndOnlyToAFencedNode() {
    try (var folder = DataFolder.open(data, "zone1-az1")) {
      var fence = new Fence(folder);
      fence.add(List.of("lost"));
      var witness = new KeyWitness(fence, List.of("present", "earlier"));
      assertTrue(confirms(witness, "lost present") && confirms(witness, "lost earlier"));
      for (var body : List.of("lost later", "member present", "lost", "", "lost present x")) {
        assertFalse(confirms(witness, body), body);
      }
      fence.add(List.of(folder.nodeId()));
      assertFalse(confirms(witness, "lost present"));
    }
  }

  @ParameterizedTest
  @CsvSource({"'', 1", "[], 0", "[\"lost\"], 0"})
  void listOfFencedNodesIsNoConfirmation(String reply, int confirmations) {
    FakePeerCalls calls =
        (_, _, _, _) -> CompletableFuture.completedStage(reply.getBytes(StandardCharsets.UTF_8));
    var claim = new KeyWitness.Claim("lost", "present");
    var replies = KeyWitness.CONFIRM.askAll(calls, List.of(PeerNode.member("old", 1)), claim);
    assertEquals(confirmations, replies.join().values().size());
  }
}
