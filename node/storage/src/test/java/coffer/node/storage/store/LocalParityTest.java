package coffer.node.storage.store;

import static coffer.node.storage.MemoryCluster.REGION;
import static coffer.node.storage.write.Transfers.CHUNK;
import static coffer.node.storage.write.Transfers.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.storage.MemoryCluster;
import coffer.node.storage.StoredRange;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Downloads of three stripes through a node with data shard 2 and parity shards 5 and 8. */
final class LocalParityTest {
  private static final long LENGTH = 13L * CHUNK + 77;

  private final MemoryCluster cluster = new MemoryCluster(3, 1, 3).coded("5+4");
  private final MemoryCluster.Node gateway = cluster.node(2);
  private final String blob = cluster.transfers.write(LENGTH);

  @AfterEach
  void memoryIsFree() {
    cluster.transfers.assertIdle();
  }

  private long fetches(long from, long to) {
    cluster.network.paths.clear();
    get(
        cluster.transfers.download(
            gateway.blobs.open(REGION, blob, LENGTH), new StoredRange(from, to)));
    return cluster.network.calls("read/");
  }

  private List<String> suspected() {
    return cluster.nodes.stream().flatMap(node -> node.suspected.stream()).toList();
  }

  @Test
  void halvesTheFetchesAndIsNoSignOfAFault() {
    assertEquals(3 * 2, fetches(0, LENGTH));
    assertEquals(0, gateway.blobs.counts().decodings());
    assertEquals(List.of(), suspected());
  }

  @Test
  void needsAFastDecoder() {
    cluster.transfers.decodesFast = false;
    assertEquals(3 * 4, fetches(0, LENGTH));
  }

  @Test
  void leavesMemoryToDecodingsThatAreNeeded() {
    get(cluster.transfers.resources.decoding().reserve(128L * CHUNK));
    assertEquals(3 * 4, fetches(0, LENGTH));
    cluster.transfers.resources.decoding().release(128L * CHUNK);
  }

  @ParameterizedTest
  @CsvSource({"128, 2", "192, 4"})
  void goesOnWhenReadingAheadHasFilledItsHalfOfTheMemory(long chunks, int fetchesPerStripe) {
    get(cluster.transfers.resources.ahead().reserve(chunks * CHUNK));
    assertEquals(3L * fetchesPerStripe, fetches(0, LENGTH));
    cluster.transfers.resources.ahead().release(chunks * CHUNK);
  }

  @Test
  void shortRangeReadsOnlyItsCells() {
    assertEquals(1, fetches(5, 10));
    assertEquals(2, fetches(0, 3L * CHUNK));
  }

  @Test
  void anyRangeHasTheRightBytesAtOnce() {
    var random = new Random(1);
    for (int round = 0; round < 40; round++) {
      long from = random.nextLong(LENGTH);
      fetches(from, 1 + random.nextLong(from, LENGTH));
      assertEquals(cluster.network.paths.stream().distinct().toList(), cluster.network.paths);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 5, 8})
  void damagedSourceAloneIsReported(int number) {
    var shard = cluster.shard(blob, number);
    var disk = cluster.holder(shard).disk;
    Objects.requireNonNull(disk.blobs.get(shard)).get(1)[9] ^= 1;
    disk.damaged.add(shard);
    fetches(0, LENGTH);
    assertEquals(List.of(shard), suspected());
  }

  @Test
  void missingParityIsReported() {
    gateway.disk.blobs.remove(cluster.shard(blob, 5));
    fetches(0, LENGTH);
    assertEquals(List.of(cluster.shard(blob, 5)), suspected());
  }
}
