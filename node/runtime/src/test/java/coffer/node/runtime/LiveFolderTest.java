package coffer.node.runtime;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveFolderTest {
  @TempDir Path folder;

  @Test
  void findsAFileWhileOthersComeAndGo() throws Exception {
    var stable = Files.createFile(folder.resolve("stable"));
    try (var node = Executors.newSingleThreadExecutor()) {
      var changes =
          node.submit(
              () -> {
                for (int turn = 0; turn < 2000; turn++) {
                  Files.delete(Files.createFile(folder.resolve("partial")));
                }
                return null;
              });
      do {
        assertTrue(LiveFolder.walk(folder).anyMatch(stable::equals));
      } while (!changes.isDone());
      changes.get();
    }
  }

  @Test
  void missingFolderIsNotTakenForAnEmptyOne() {
    assertThrows(NoSuchFileException.class, () -> LiveFolder.walk(folder.resolve("missing")));
  }
}
