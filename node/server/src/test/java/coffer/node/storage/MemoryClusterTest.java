package coffer.node.storage;

import static coffer.node.storage.write.Transfers.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.cluster.census.Counting;
import coffer.node.cluster.census.Holding.State;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that writes, repair and census agree about the pieces of a blob. */
final class MemoryClusterTest {
  private static final int LENGTH = 5 * BlobStore.CHUNK_BYTES;

  @Test
  void shardThatMissedAnUploadIsCountedRebuiltAndRead(@TempDir Path folder)
      throws InterruptedException {
    var cluster = new MemoryCluster(1, 6).coded("4+2");
    try (var counting = new Counting(cluster, folder)) {
      cluster.node(1).down = true;
      var blob = cluster.transfers.write(LENGTH);
      cluster.node(1).down = false;
      cluster.repair.addRow(blob, LENGTH);
      counting.add(List.of(blob), cluster.nodes);
      assertEquals(Map.of(State.DEGRADED, 1L), counting.count().states());

      cluster.repair.settle();

      assertEquals(0, counting.count().incomplete());
      cluster.nodes.subList(2, 4).forEach(node -> node.down = true);
      get(cluster.transfers.download(cluster.node(0), blob, LENGTH));
    }
  }
}
