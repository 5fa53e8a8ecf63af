package coffer.node.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.worker.Workers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FolderWatchTest {
  @TempDir private Path root;

  @Test
  void onlyAnotherDataFolderAtItsPathEndsTheNode() throws Exception {
    var data = Files.createDirectory(root.resolve("data"));
    Files.createFile(data.resolve("identity"));
    var displaced = new Semaphore(0);
    try (var watch = new FolderWatch(data, false, displaced::release, new Workers())) {
      watch.lookNow();
      Files.move(data, root.resolve("away"));
      watch.lookNow();
      Files.createDirectory(data);
      watch.lookNow();
      assertEquals(0, displaced.availablePermits());

      Files.createFile(data.resolve("identity"));
      assertTrue(displaced.tryAcquire(1, TimeUnit.MINUTES));
    }
  }

  @Test
  void anEmptyMountPointEndsANodeOfACluster() throws Exception {
    var data = Files.createDirectory(root.resolve("data"));
    var displaced = new Semaphore(0);
    try (var _ = new FolderWatch(data, true, displaced::release, new Workers())) {
      Files.move(data, root.resolve("away"));
      Files.createDirectory(data);
      assertTrue(displaced.tryAcquire(1, TimeUnit.MINUTES));
    }
  }
}
