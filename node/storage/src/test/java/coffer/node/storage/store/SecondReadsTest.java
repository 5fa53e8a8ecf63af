package coffer.node.storage.store;

import static coffer.node.storage.MemoryCluster.REGION;
import static coffer.node.storage.write.Transfers.CHUNK;
import static coffer.node.storage.write.Transfers.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.storage.MemoryCluster;
import coffer.node.storage.StoredRange;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests that second reads add little to busy nodes, and never run out beside one that hangs. */
final class SecondReadsTest {
  private static final int LENGTH = 5 * CHUNK;

  /** The second read of one cell is a decoding of five. */
  private static final int BURST = ReadTimes.HEDGED_CELLS_MAX / 5;

  private static final int READS = 2 * BURST;

  private final MemoryCluster cluster = new MemoryCluster(3, 3, 1).coded("5+4");
  private final MemoryCluster.Node gateway = cluster.node(0);
  private final String blob = cluster.transfers.write(LENGTH);

  /** Reads from the shard of node 1, which answers at the given time after a second read is due. */
  private void readWithLateAnswer(Duration further) {
    cluster.node(1).hangs = _ -> true;
    var reader = gateway.blobs.open(REGION, blob, LENGTH);
    var download = cluster.transfers.download(reader, new StoredRange(CHUNK, CHUNK + 10));
    cluster.pass(ReadTimes.SLOW_MIN);
    cluster.pass(further);
    cluster.node(1).resume();
    get(download);
  }

  @Test
  void thoseThatWinNarrowlyAreRationedByTheirCells() {
    for (int read = 0; read < READS; read++) {
      readWithLateAnswer(Duration.ofMillis(1));
    }
    long decodings = gateway.blobs.counts().decodings();
    assertTrue(decodings >= BURST && decodings <= BURST + 4, decodings + " decodings");
    cluster.transfers.assertIdle();
  }

  @Test
  void thoseThatHalveTheWaitAreFree() {
    for (int read = 0; read < READS; read++) {
      readWithLateAnswer(ReadTimes.SLOW_MIN);
    }
    assertEquals(READS, gateway.blobs.counts().decodings());
    cluster.transfers.assertIdle();
  }

  @Test
  void answeredReadsRefillTheBudget() {
    var times = new ReadTimes(() -> 0);
    assertTrue(times.mayHedge(ReadTimes.HEDGED_CELLS_MAX));
    for (int read = 0; read < 2 * ReadTimes.READS_PER_HEDGED_CELL; read++) {
      assertFalse(times.mayHedge(2));
      times.record(gateway.member, 1);
    }
    assertTrue(times.mayHedge(2));
  }
}
