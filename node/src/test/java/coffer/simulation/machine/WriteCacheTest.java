package coffer.simulation.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WriteCacheTest {
  @TempDir Path folder;

  @Test
  void powerCutLosesOrTearsOnlyWhatWasNotFlushed() throws IOException {
    var outcomes = new HashSet<String>();
    for (int seed = 0; seed < 100; seed++) {
      var file = Files.createFile(folder.resolve("file"));
      var cache = new WriteCache();
      var inode = cache.acquire(file);
      inode.beforeChange(0, 600);
      Files.writeString(file, "a".repeat(600));
      inode.flushed(inode.changes());
      inode.beforeChange(0, 1000);
      Files.writeString(file, "b".repeat(1000));
      inode.release();
      var renamed = Files.move(file, folder.resolve("renamed" + seed));
      cache.lose(new SplittableRandom(seed));
      outcomes.add(Files.readString(renamed));
    }
    assertEquals(
        Set.of("a".repeat(600), "b".repeat(512) + "a".repeat(88), "b".repeat(1000)), outcomes);
  }
}
