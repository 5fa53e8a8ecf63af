package coffer.node.storage.store;

import static coffer.node.storage.MemoryCluster.REGION;
import static coffer.node.storage.write.Transfers.CHUNK;
import static coffer.node.storage.write.Transfers.get;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.envelope.Segments;
import coffer.node.storage.BlobReader;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.StoredRange;
import coffer.node.storage.write.Transfers;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests of what the blob store does for slow clients: reads of single segments, and paused writes.
 */
final class SlowClientsTest {
  private final MemoryCluster cluster = new MemoryCluster(1, 6, 1).coded("4+2");

  private static void readBySegments(BlobReader reader, long length) {
    for (long from = 0; from < length; from += 2 * Segments.STORED_BYTES) {
      long to = Math.min(length, from + 2 * Segments.STORED_BYTES);
      assertArrayEquals(
          Transfers.content(from, to),
          get(reader.readRange(new StoredRange(from, to)).toCompletableFuture()));
    }
  }

  /** The lengths are those of copies, of packed shards, of a short stripe, and of more than one. */
  @ParameterizedTest
  @ValueSource(ints = {100_000, 700_001, 2 * CHUNK + 5, 5 * CHUNK + 70_000})
  void rangesNeedNoWholeCellsEvenWithTwoNodesDown(int length) {
    var blob = cluster.transfers.write(length);
    for (int down = 0; down <= 2; down++) {
      readBySegments(cluster.node(5).blobs.open(REGION, blob, length), length);
      cluster.node(down).down = true;
      cluster.node(down).silent = true;
    }
    assertEquals(0, cluster.network.calls("read/"));
    cluster.transfers.assertIdle();
  }

  @Test
  void rangeOnANodeThatHangsFailsSoon() {
    var reader =
        cluster.node(5).blobs.open(REGION, cluster.transfers.write(4L * CHUNK), 4L * CHUNK);
    cluster.node(0).hangs = _ -> true;
    var range = reader.readRange(new StoredRange(0, 10)).toCompletableFuture();
    cluster.pass(RangeReads.TIMEOUT);
    assertTrue(range.isCompletedExceptionally());
  }

  @ParameterizedTest
  @CsvSource({"8, true", "8, false", "10, true", "10, false"})
  void pausedUploadHoldsNoChunk(int chunks, boolean announced) {
    long length = (long) chunks * CHUNK;
    var writer =
        cluster
            .node(0)
            .blobs
            .begin(REGION, announced ? OptionalLong.of(length) : OptionalLong.empty());
    for (int chunk = 0; chunk < chunks; chunk++) {
      get(cluster.transfers.append(writer, chunk, length));
      writer.pause();
      assertEquals(0, cluster.transfers.resources.writing().reserved());
      assertEquals(chunk + 1, cluster.transfers.reused.size());
    }
    get(writer.finish().toCompletableFuture());
    assertEquals(6, cluster.shards(writer.blobId()));
    get(cluster.transfers.download(cluster.node(1), writer.blobId(), length));
    cluster.transfers.assertIdle();
  }

  @Test
  void pausedUploadOfCopiesHoldsNoChunk() {
    var writer = cluster.node(0).blobs.beginUncoded(REGION, OptionalLong.of(2L * CHUNK));
    get(cluster.transfers.append(writer, 0, 2L * CHUNK));
    writer.pause();
    assertEquals(1, cluster.transfers.reused.size());
    get(
        cluster.transfers.download(
            cluster.node(1), get(cluster.transfers.upload(writer, 1, 2L * CHUNK)), 2L * CHUNK));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void pausedUploadSurvivesTheLossOfOneNodeOfThree(int lostAt) {
    var three = new MemoryCluster(1, 3, 2).coded("4+2");
    long length = 9L * CHUNK;
    var writer = three.node(0).blobs.begin(REGION, OptionalLong.of(length));
    for (int chunk = 0; chunk < 9; chunk++) {
      three.node(1).down = chunk >= lostAt;
      three.node(1).silent = chunk >= lostAt;
      three.transfers.look(1);
      get(three.transfers.append(writer, chunk, length));
      writer.pause();
    }
    get(writer.finish().toCompletableFuture());
    get(three.transfers.download(three.node(2), writer.blobId(), length));
    three.transfers.assertIdle();
  }
}
