package coffer.node.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.index.log.TestCluster;
import coffer.node.peer.PeerNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a removed node loses its open connections to the zone's Pekko cluster. */
@Timeout(120)
final class RemovedZoneNodeTest {
  @Test
  void survivorOfTwoGoesOnWithoutRejoining(@TempDir Path folder) throws IOException {
    var authority = PeerNode.authority(folder);
    try (var leaving = new ZoneNode(authority, "n1");
        var staying = new ZoneNode(authority, "n2")) {
      var zone = new CopyOnWriteArrayList<>(List.of(leaving.member, staying.member));
      leaving.joinZone(List.copyOf(zone));
      staying.joinZone(zone);
      TestCluster.await("both are up", () -> staying.cluster.membersUp() == 2);
      staying.removed.add("n1");
      zone.remove(leaving.member);
      TestCluster.await("one is left", () -> staying.cluster.membersUp() == 1);
      assertEquals(0, staying.rejoins(RejoinReason.DOWNED));
    }
  }
}
