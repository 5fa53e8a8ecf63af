package coffer.node.start;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.StartException;
import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.route.WireJson;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests of the comparison of settings before a join. */
final class EssentialSettingsTest {
  private static final EssentialSettings OWN = new EssentialSettings(Map.of("region", "eu-west-1"));

  /** A member with a region answers with it. The others are starting, and have no handler yet. */
  private record Regions(Map<String, String> byNode) implements FakePeerCalls {
    @Override
    public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
      var region = byNode.get(to.nodeId());
      if (region == null) {
        return CompletableFuture.failedFuture(PeerException.of(PeerRefusal.STARTING, ""));
      }
      var json = WireJson.text(new EssentialSettings(Map.of("region", region)));
      return CompletableFuture.completedFuture(json.getBytes(StandardCharsets.UTF_8));
    }
  }

  private static void compare(Map<String, String> regions) {
    var members =
        Stream.of("a", "b")
            .map(id -> new Member(id, "zone1-az1", "127.0.0.1", 9100, id, Member.State.ACTIVE, ""))
            .toList();
    OWN.requireSameAs(members, new Regions(regions));
  }

  private static String refusal(Map<String, String> regions) {
    return String.valueOf(assertThrows(StartException.class, () -> compare(regions)).getMessage());
  }

  @Test
  void membersThatAnswerDecide() {
    assertDoesNotThrow(() -> compare(Map.of("a", "eu-west-1")));
    assertTrue(refusal(Map.of("a", "us-east-1")).contains("the cluster has us-east-1"));
  }

  @Test
  void startingMembersDoNotCountAsAgreeing() {
    assertTrue(refusal(Map.of()).contains("no member answers"));
  }
}
