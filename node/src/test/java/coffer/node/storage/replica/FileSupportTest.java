package coffer.node.storage.replica;

import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import coffer.node.peer.Member;
import coffer.node.peer.level.ClusterLevel;
import coffer.node.peer.level.Levels;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobId.Lane;
import java.time.Clock;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class FileSupportTest {
  private final MemoryCluster cluster = new MemoryCluster(1, 3, Clock.systemUTC());
  private final MemoryCluster.Node node = cluster.nodes.getFirst();

  @Test
  void blobsGetFilesOnceAllNodesSupportThem() {
    var last = cluster.nodes.getLast();
    last.earlierRelease = true;
    assertEquals(Lane.LARGE, lane());
    node.files.check();
    assertEquals(Lane.LARGE, lane());

    last.earlierRelease = false;
    node.files.check();
    assertEquals(Lane.FILE, lane());

    last.down = true;
    node.files.check();
    assertEquals(Lane.FILE, lane());

    last.down = false;
    last.earlierRelease = true;
    node.files.check();
    assertEquals(Lane.LARGE, lane());
  }

  @Test
  void nodesWithAStoredLevelAreNotAsked() {
    var level = new ClusterLevel();
    var files = new FileSupport(member -> fail("asked"), node, level);
    assertFalse(files.amongAll(node.all()));

    level.become(new Levels(2, node.all().stream().collect(toMap(Member::nodeId, each -> 2))));
    files.check();
    assertTrue(files.amongAll(node.all()));
  }

  private Lane lane() {
    var blob = node.blobs.begin(Scope.parse("zone/zone0"), OptionalLong.of(9 << 20));
    blob.abandon();
    return BlobId.parse(blob.blobId()).lane();
  }
}
