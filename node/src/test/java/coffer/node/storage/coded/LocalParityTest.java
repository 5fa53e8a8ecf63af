package coffer.node.storage.coded;

import static coffer.node.storage.coded.CodedCluster.CHUNK;
import static coffer.node.storage.coded.CodedCluster.REGION;
import static coffer.node.storage.coded.CodedCluster.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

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

  private final CodedCluster cluster = new CodedCluster(3, 1, 3).coded("5+4");
  private final CodedCluster.Node gateway = cluster.node(2);
  private final String blob = cluster.write(LENGTH);

  @AfterEach
  void memoryIsFree() {
    cluster.assertIdle();
  }

  private long fetches(long from, long to) {
    cluster.paths.clear();
    get(cluster.download(gateway.blobs.open(REGION, blob, LENGTH), new StoredRange(from, to)));
    return cluster.calls("read/");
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
    cluster.decodesFast = false;
    assertEquals(3 * 4, fetches(0, LENGTH));
  }

  @Test
  void leavesMemoryToDecodingsThatAreNeeded() {
    get(cluster.resources.decoding().reserve(128L * CHUNK));
    assertEquals(3 * 4, fetches(0, LENGTH));
    cluster.resources.decoding().release(128L * CHUNK);
  }

  @ParameterizedTest
  @CsvSource({"128, 2", "192, 4"})
  void goesOnWhenReadingAheadHasFilledItsHalfOfTheMemory(long chunks, int fetchesPerStripe) {
    get(cluster.resources.ahead().reserve(chunks * CHUNK));
    assertEquals(3L * fetchesPerStripe, fetches(0, LENGTH));
    cluster.resources.ahead().release(chunks * CHUNK);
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
      assertEquals(cluster.paths.stream().distinct().toList(), cluster.paths);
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
