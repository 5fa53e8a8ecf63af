package coffer.node.cli.folder;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.runtime.mark.CheckedProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The drives that a restore accepts, and those that it empties. */
final class RestoredDrivesTest {
  @TempDir Path folder;

  private RestoredDrives onto(Path... drives) {
    return new RestoredDrives(folder.resolve("data"), List.of(drives));
  }

  private Path driveOf(String node) throws IOException {
    var drive = folder.resolve(node);
    Files.createDirectories(drive.resolve("chunks"));
    Files.createDirectories(drive.resolve("lost+found"));
    var identity = new Properties();
    identity.putAll(Map.of("version", "1", "store", "s", "node", node, "drive", "0123abcd"));
    CheckedProperties.write(drive.resolve("drive"), identity);
    return drive;
  }

  @Test
  void drivesMustBeEmptyOrAbsent() throws IOException {
    var fresh = Files.createDirectories(folder.resolve("fresh/lost+found")).resolveSibling("");
    onto(fresh, folder.resolve("absent")).requireEmpty();
    var notes = Files.writeString(fresh.resolve("notes"), "mine");
    assertThrows(StartException.class, onto(fresh)::requireEmpty);
    assertThrows(StartException.class, onto(notes)::requireEmpty);
    assertThrows(StartException.class, onto(driveOf("other"))::requireEmpty);
  }

  @Test
  void onlyADriveOfTheInterruptedRestoreIsTakenAndEmptied() throws IOException {
    Path own;
    try (var data = DataFolder.open(folder.resolve("data"), "zone")) {
      own = driveOf(data.nodeId());
    }
    var foreign = driveOf("other");
    onto(own).requireEmpty();
    assertThrows(StartException.class, onto(own, foreign)::requireEmpty);
    onto(own, foreign).empty();
    assertFalse(Files.exists(own.resolve("chunks")) || Files.exists(own.resolve("drive")));
    assertTrue(Files.exists(own.resolve("lost+found")) && Files.exists(foreign.resolve("chunks")));
  }
}
