package coffer.node.folder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unless a test says otherwise, the disk has 256 MiB, a reserve of 64, and a ballast of 48. */
final class BallastTest {
  private static final long MIB = 1 << 20;

  @TempDir private Path folder;
  private long total = 256 * MIB;
  private long freeWithoutBallast = total;

  private Ballast ballast() {
    return new Ballast(folder, () -> total, () -> freeWithoutBallast - size());
  }

  private long size() {
    return folder.resolve(Ballast.FILE).toFile().length();
  }

  @Test
  void growsOnlyIntoRoomWellAboveTheReserve() {
    freeWithoutBallast = 96 * MIB;
    ballast().grow();
    assertFalse(Files.exists(folder.resolve(Ballast.FILE)));
    freeWithoutBallast = 101 * MIB;
    ballast().grow();
    assertEquals(5 * MIB, size());
    freeWithoutBallast = total;
    ballast().grow();
    assertEquals(48 * MIB, size());
  }

  @Test
  void largeDiskGetsNoneWhileItHasRoom() {
    total = 1L << 40;
    freeWithoutBallast = 5L << 30;
    ballast().grow();
    assertFalse(Files.exists(folder.resolve(Ballast.FILE)));
  }

  @Test
  void isReleasedOnlyIfAStartNeedsItAndNotTakenBackAtOnce() {
    ballast().grow();
    freeWithoutBallast = 96 * MIB;
    ballast().releaseIfNeeded();
    assertEquals(48 * MIB, size());
    freeWithoutBallast--;
    ballast().releaseIfNeeded();
    ballast().grow();
    assertEquals(0, size());
  }
}
