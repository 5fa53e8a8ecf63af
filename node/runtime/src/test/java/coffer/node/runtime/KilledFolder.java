package coffer.node.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** A copy of a log or database folder in the state that a killed process leaves. */
public final class KilledFolder {
  private KilledFolder() {}

  private static final int ATTEMPTS_MAX = 10;

  /** Copies the folder of a running process during a pause in writes. */
  public static void copy(Path live, Path copy) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        copyOnce(live, copy);
        return;
      } catch (NoSuchFileException givenUp) {
        // Ratis renames log files after a snapshot, and RocksDB deletes compacted tables.
        if (attempt == ATTEMPTS_MAX) {
          throw givenUp;
        }
        Folders.delete(copy);
      }
    }
  }

  private static void copyOnce(Path live, Path copy) throws IOException {
    try (var files = Files.walk(live)) {
      for (var file : files.filter(one -> !one.endsWith("in_use.lock")).toList()) {
        Files.copy(file, copy.resolve(live.relativize(file)), StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }
}
