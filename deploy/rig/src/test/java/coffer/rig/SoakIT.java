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
    soak(0, "part-older,empty-mount");
  }

  /** Runs one seed, in which each of the kinds must have its turn. */
  private static void soak(long seed, String kinds) throws Exception {
    var out = FOLDER.resolve("from-" + seed);
    FolderTree.delete(out);
    int code =
        Main.commandLine()
            .execute("soak", "--seed=" + seed, "--seeds=1", "--faults=" + kinds, "--out=" + out);
    var report = Files.readString(out.resolve("soak.txt"));
    assertEquals(Main.HOLDS, code, report);
    assertFalse(report.contains("no turn"), report);
  }
}
