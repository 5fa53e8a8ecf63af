package coffer.node.cluster.census;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.storage.MemoryCluster;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class SlowCountTest {
  private final MemoryCluster cluster = new MemoryCluster(1, 5);

  @Test
  @Timeout(60)
  void fewBlobsAreCountedWithoutTheDigestsOfASlowNode(@TempDir Path folder)
      throws InterruptedException {
    try (var counting = new Counting(cluster, folder)) {
      var ids = Stream.generate(counting::id).limit(100).toList();
      counting.store(ids);
      var starting = counting.targets(ids.getFirst()).getFirst();
      counting.slow.add(starting.member);
      starting.disk.blobs.remove(ids.getFirst());
      assertEquals(1, counting.count().in(Holding.State.DEGRADED));
    }
  }
}
