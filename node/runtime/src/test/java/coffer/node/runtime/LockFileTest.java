package coffer.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LockFileTest {
  @TempDir private Path folder;

  @Test
  void refusalInThisProcessKeepsOthersOut() throws Exception {
    var file = folder.resolve("lock");
    var alias = Files.createSymbolicLink(folder.resolve("alias"), folder).resolve("lock");
    try (var _ = LockFile.tryLock(file).orElseThrow()) {
      assertEquals(Optional.empty(), LockFile.tryLock(file));
      assertEquals(Optional.empty(), LockFile.tryLock(alias));
      assertFalse(anotherProcessLocks(file));
    }
    assertTrue(anotherProcessLocks(file));
  }

  @Test
  void secondCloseLeavesTheNextHolderAlone() throws Exception {
    var file = folder.resolve("lock");
    var first = LockFile.tryLock(file).orElseThrow();
    first.close();
    try (var _ = LockFile.tryLock(file).orElseThrow()) {
      first.close();
      assertEquals(Optional.empty(), LockFile.tryLock(file));
      assertFalse(anotherProcessLocks(file));
    }
  }

  private static boolean anotherProcessLocks(Path file) throws Exception {
    var script =
        "import fcntl, sys; fcntl.lockf(open(sys.argv[1], 'w'), fcntl.LOCK_EX | fcntl.LOCK_NB)";
    return new ProcessBuilder("python3", "-c", script, file.toString()).start().waitFor() == 0;
  }
}
