package coffer.node.upgrade;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.report.LevelStatus;
import coffer.node.config.StartException;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.PeerNode;
import coffer.node.peer.PeerPath;
import coffer.node.peer.route.WireJson;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PeerReleasesTest {
  @TempDir Path folder;

  /** Checks against one node that is down, and one that answers with this status. */
  private void check(String status) {
    var authority = PeerNode.authority(folder);
    try (var own = new PeerNode(authority, "own");
        var other = new PeerNode(authority, "other")) {
      var answer = new PeerHandler.Answer.Whole(status.getBytes(StandardCharsets.UTF_8));
      other.serve(PeerPath.STATUS, _ -> CompletableFuture.completedStage(answer));
      PeerReleases.requireSupported(
          List.of(PeerNode.member("down", 1), other.member()), own.calls(), "Upgrade it");
    }
  }

  private static String status(int release, int cluster) {
    return WireJson.text(Map.of("level", new LevelStatus(cluster, release, List.of(), List.of())));
  }

  @ParameterizedTest
  @CsvSource({
    "5, 5, ''",
    "6, 4, ''",
    "6, 6, ''",
    "4, 4, before 0.5.0",
    "5, 4, still at feature level 4"
  })
  void peerMustRunTheReleaseBeforeInAClusterThatHasReachedIt(int release, int cluster, String why) {
    if (why.isEmpty()) {
      assertDoesNotThrow(() -> check(status(release, cluster)));
    } else {
      var refused = assertThrows(StartException.class, () -> check(status(release, cluster)));
      assertTrue(refused.getMessage().contains(why), refused.getMessage());
    }
  }

  @Test
  void peerWithoutLevelsIsRefused() {
    var refused = assertThrows(StartException.class, () -> check("{}"));

    assertTrue(
        refused.getMessage().contains("other runs a release before 0.5.0"), refused.getMessage());
  }
}
