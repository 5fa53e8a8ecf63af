package coffer.node.cluster.census;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.placement.Partitions;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.MemoryCluster.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts in which only the counting node has rows. All blobs are in one partition. */
final class RemoteCountTest {
  private final MemoryCluster cluster = new MemoryCluster(1, 4);
  private final Node storing = cluster.node(3);
  @AutoClose private Counting counting;

  @BeforeEach
  void fill(@TempDir Path folder) {
    counting = new Counting(cluster, folder);
    cluster.layOut("123", "", "");
    counting.keepRowsOnFirstNode();
    counting.store(ids(200, Duration.ofHours(1)));
  }

  private List<String> ids(int count, Duration age) {
    long millis = cluster.time.clock().instant().minus(age).toEpochMilli();
    long high = 1L << 56 | millis << 8;
    return counting
        .random
        .longs()
        .filter(low -> Partitions.of(high, low) == 0)
        .limit(count)
        .mapToObj(low -> "%016x%016x".formatted(high, low))
        .toList();
  }

  @Test
  void writesInFlightMakeNobodyReadThePartition() throws InterruptedException {
    var fresh = ids(5, Duration.ZERO);
    counting.store(fresh);
    ids(4, Duration.ZERO).forEach(uncommitted -> counting.put(storing, uncommitted));
    var missed = fresh.subList(0, 2);
    missed.forEach(storing.disk.blobs::remove);

    assertEquals(2, counting.count().in(Holding.State.DEGRADED));
    assertEquals(Set.copyOf(missed), counting.asked);
  }

  @Test
  void nodeWhoseListIsSilentIsAskedForEachBlob() throws InterruptedException {
    cluster.node(0).refuses = path -> path.equals("barrier");
    storing.disk.blobs.remove(counting.blobs.getFirst());

    assertEquals(1, counting.count().in(Holding.State.DEGRADED));
    assertEquals(Set.copyOf(counting.blobs), counting.asked);
  }
}
