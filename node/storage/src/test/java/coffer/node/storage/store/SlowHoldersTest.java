package coffer.node.storage.store;

import static coffer.node.storage.write.Transfers.CHUNK;
import static coffer.node.storage.write.Transfers.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.storage.MemoryCluster;
import coffer.node.storage.write.Stragglers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that requests stop waiting for a slow node or drive, and do not rediscover it. */
final class SlowHoldersTest {
  private static final long LENGTH = 5L * CHUNK;

  private final MemoryCluster cluster = new MemoryCluster(3, 1, 3).coded("5+4");
  private final MemoryCluster.Node gateway = cluster.node(0);

  /** The number of uploads, of one a second, that wait for a node's calls of that duration. */
  private int delayed(int uploads, String calls, Duration delay) {
    int delayed = 0;
    for (int count = 0; count < uploads; count++) {
      cluster.node(2).hangs = path -> path.contains(calls);
      var upload = cluster.transfers.upload(gateway, 3L * CHUNK);
      delayed += upload.isDone() ? 0 : 1;
      cluster.pass(delay);
      cluster.node(2).resume();
      cluster.pass(Duration.ofSeconds(1).minus(delay));
      get(upload);
    }
    return delayed;
  }

  @Test
  void slowDriveIsNotAwaitedUntilItIsPromptAgain() {
    var delay = Duration.ofMillis(200);
    assertEquals(Stragglers.LATE_MAX, delayed(25, "050408/", delay));
    assertEquals(Map.of("shards", 25L, "copies", 0L), gateway.blobs.counts().writes());
    cluster.pass(Stragglers.IMPATIENCE);
    assertEquals(1, delayed(1, "050408/", delay));
  }

  @Test
  void slowNodeGetsCopiesThatNobodyWaitsFor() {
    var delay = Duration.ofMillis(900);
    assertTrue(delayed(6, "write/", delay) > 0);
    assertEquals(0, delayed(3, "write/", delay));
    assertEquals(3, cluster.copies(cluster.transfers.write(20L * CHUNK)));
    assertEquals(9, cluster.shards(cluster.transfers.write(LENGTH)));
  }

  @Test
  void silentNodeGetsNoRequests() {
    var blob = cluster.transfers.write(LENGTH);
    cluster.node(2).hangs = _ -> true;
    cluster.node(2).silent = true;
    for (long length : List.of(100L, 2L * CHUNK, LENGTH)) {
      cluster.pass(Duration.ofMinutes(1));
      get(cluster.transfers.download(gateway, cluster.transfers.write(length), length));
      get(cluster.transfers.download(gateway, blob, LENGTH));
    }
  }

  @Test
  void readsOfAHungDriveAreSoonOvertaken() {
    var blob = cluster.transfers.write(LENGTH);
    cluster.node(1).hangs = path -> path.contains("050401/");
    var first = cluster.transfers.download(gateway, blob, LENGTH);
    cluster.pass(ReadTimes.SLOW_MIN);
    get(first);
    for (int second = 0; second < 2 * ReadTimes.SUSPICION.toSeconds(); second++) {
      cluster.pass(Duration.ofSeconds(1));
      var later = cluster.transfers.download(gateway, blob, LENGTH);
      cluster.pass(ReadTimes.SUSPECT_SLOW_MIN);
      get(later);
    }
  }

  @Test
  void driveThatLagsIsReadIfNothingElseHasTheChunk() {
    var blob = cluster.transfers.write(LENGTH);
    cluster.node(2).down = true;
    gateway.disk.blobs.remove(cluster.shard(blob, 0));
    cluster.node(1).refuses = path -> path.matches("read/.*050401/0");
    get(cluster.transfers.download(gateway, blob, LENGTH));
  }
}
