package coffer.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.lab.cluster.FolderTree;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A short soak of accidents: wrong parts on one node. */
final class SoakIT {
  /** Kept, so that the logs of a failed seed can be read. */
  private static final Path FOLDER = Path.of("target", "short-soak").toAbsolutePath();

  @Test
  void standaloneNodeRefusesWrongParts() throws Exception {
    FolderTree.delete(FOLDER);
    int code =
        Main.commandLine()
            .execute(
                "soak",
                "--seed=0",
                "--seeds=1",
                "--faults=part-older,empty-mount",
                "--out=" + FOLDER);
    var report = Files.readString(FOLDER.resolve("soak.txt"));
    assertEquals(Main.HOLDS, code, report);
    assertFalse(report.contains("no turn"), report);
  }
}
