package coffer.node.storage.store;

import static coffer.node.storage.MemoryCluster.REGION;
import static coffer.node.storage.write.Transfers.CHUNK;
import static coffer.node.storage.write.Transfers.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.storage.BlobReader;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.StoredRange;
import org.junit.jupiter.api.Test;

/** Tests of downloads by a node that has no shard, from holders that take their time. */
final class ReadAheadTest {
  private static final StoredRange ALL = new StoredRange(0, 13L * CHUNK + 500_000);
  private static final int CELLS = 16;
  private static final long MEMORY = 32L * CHUNK;

  private final MemoryCluster cluster = new MemoryCluster(1, 7, 1, MEMORY).coded("4+2");
  private final String blob = cluster.transfers.write(ALL.to());

  private BlobReader open() {
    cluster.nodes.forEach(node -> node.hangs = _ -> true);
    return cluster.node(6).blobs.open(REGION, blob, ALL.to());
  }

  private void answer() {
    cluster.nodes.forEach(MemoryCluster.Node::resume);
  }

  @Test
  void shardsAreAskedTogetherAndEachCellOnce() {
    var download = cluster.transfers.download(open(), ALL);
    assertEquals(1 + PieceReader.WINDOW, cluster.network.calls("read/"));
    answer();
    get(download);
    assertEquals(CELLS, cluster.network.calls("read/"));
    cluster.transfers.assertIdle();
  }

  @Test
  void announcedPartBeginsWithoutWaiting() {
    var reader = open();
    reader.expect(ALL);
    assertEquals(4, cluster.network.calls("read/"));
    answer();
    get(cluster.transfers.download(reader, ALL));
    assertEquals(CELLS, cluster.network.calls("read/"));
    cluster.transfers.assertIdle();
  }

  @Test
  void slowClientGetsNothingAhead() {
    var reader = open();
    cluster.pass(PieceReader.CHUNK_TIME_MAX);
    var _ = reader.read(0, ALL);
    assertEquals(1, cluster.network.calls("read/"));
  }

  @Test
  void cancelledDownloadsHoldHalfOfTheMemoryForAWhile() {
    for (int download = 0; download < 10; download++) {
      var _ = open().read(0, ALL);
    }
    assertEquals(MEMORY / 2, cluster.transfers.resources.ahead().reserved());
    answer();
    cluster.pass(PieceReader.AHEAD_MAX);
    cluster.transfers.assertIdle();
  }

  @Test
  void wrongCellThatWasReadAheadIsDecodedAndReported() {
    var shard = cluster.shard(blob, 2);
    cluster.holder(shard).disk.blobs.get(shard).getFirst()[5] ^= 1;
    var download = cluster.transfers.download(open(), ALL);
    answer();
    get(download);
    assertTrue(cluster.holder(shard).suspected.contains(shard));
  }
}
