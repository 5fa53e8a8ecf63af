package coffer.node.storage.replica;

import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.level.ClusterLevel;
import coffer.node.peer.level.Levels;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobId.Lane;
import coffer.node.storage.BlobStore;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.coded.LayoutBlobStore;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class FileSupportTest {
  private final MemoryCluster cluster = new MemoryCluster(1, 3);
  private final MemoryCluster.Node node = cluster.nodes.getFirst();
  private final FileSupport support = new FileSupport(this::supportsFiles, node);
  private final BlobStore blobs =
      new LayoutBlobStore(node.disk, node.calls, node, support, (_, _) -> {}, new MinRedundancy(0));

  private CompletionStage<?> supportsFiles(Member member) {
    var asked = cluster.node(member.nodeId());
    if (asked.down) {
      return CompletableFuture.failedFuture(
          new PeerException(PeerException.Kind.UNREACHED, 0, "down"));
    }
    return asked.earlierRelease
        ? CompletableFuture.failedFuture(
            new PeerException(PeerException.Kind.REFUSED, 404, "no such feature"))
        : CompletableFuture.completedFuture(true);
  }

  @Test
  void blobsGetFilesOnceAllNodesSupportThem() {
    var last = cluster.nodes.getLast();
    last.earlierRelease = true;
    assertEquals(Lane.LARGE, lane());
    support.check();
    assertEquals(Lane.LARGE, lane());

    last.earlierRelease = false;
    support.check();
    assertEquals(Lane.FILE, lane());

    last.down = true;
    support.check();
    assertEquals(Lane.FILE, lane());

    last.down = false;
    last.earlierRelease = true;
    support.check();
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
    var blob = blobs.begin(Scope.parse("zone/zone0"), OptionalLong.of(9 << 20));
    blob.abandon();
    return BlobId.parse(blob.blobId()).lane();
  }
}
