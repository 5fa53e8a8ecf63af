package coffer.node.cli.drive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.admin.storage.DriveAnswer.Drive;
import coffer.node.cluster.status.TestDrives;
import coffer.node.config.StartException;
import coffer.node.storage.drive.DriveStatus.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DrainWatchTest {
  private final List<String> lines = new ArrayList<>();
  private final DrainWatch watch = new DrainWatch(lines::add);

  private boolean look(long second, State state, long pieces, String reason) {
    var drive = Drive.of(TestDrives.drive(1, state, reason, pieces, ""), true, false);
    return watch.look(drive, Duration.ofSeconds(second));
  }

  private String failure(long second, State state, long pieces, String reason) {
    return String.valueOf(
        assertThrows(StartException.class, () -> look(second, state, pieces, reason)).getMessage());
  }

  @Test
  void progressIsShownWhenItChangesUntilTheEnd() {
    assertFalse(look(0, State.DRAINING, 2048, ""));
    assertFalse(look(1, State.DRAINING, 2000, ""));
    assertFalse(look(6, State.DRAINING, 512, ""));
    assertFalse(look(600, State.DRAINING, 512, ""));
    assertTrue(look(601, State.DRAINED, 0, ""));
    assertEquals(
        List.of(
            "coffer: 0 % moved, 2 GiB in 2,048 pieces left",
            "coffer: 75 % moved, 512 MiB in 512 pieces left"),
        lines);
  }

  @Test
  void onlyAStuckDrainEndsTheWait() {
    assertFalse(look(0, State.DRAINING, 8, "not converted yet"));
    assertTrue(lines.getLast().endsWith("8 pieces left; waiting: not converted yet"));
    assertTrue(
        failure(1, State.DRAINING, 8, TestDrives.LASTING)
            .startsWith("the drain of /mnt/1 is stuck: no room."));
  }

  @Test
  void aDriveWithoutPiecesIsNotDrainedWhileItIsAwayOrServing() {
    assertTrue(failure(0, State.MISSING, 0, "it is gone").startsWith("/mnt/1 is missing"));
    assertTrue(failure(0, State.SERVING, 0, "").endsWith("was cancelled"));
  }
}
