package coffer.node.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cli.doctor.DriveChecks.Examined;
import coffer.node.cli.doctor.Finding.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DriveChecksTest {
  private static final long GIB = 1L << 30;

  private static Examined on(String folder, long device) {
    return new Examined(Path.of(folder), Optional.of(device), List.of());
  }

  @Test
  void onlyFoldersOnOneFileSystemGetAWarning() {
    assertEquals(List.of(), DriveChecks.of(List.of(on("/a", 1), on("/b", 2))));
    var found = DriveChecks.of(List.of(on("/a", 1), on("/b", 2), on("/c", 1)));
    assertEquals(1, found.size());
    assertTrue(found.getFirst().toString().startsWith("warning  drives: /a, /c are on one file"));
  }

  @Test
  void aSoundDriveTakesOneLineAndAFlawNamesItsDrive() {
    var drive = Path.of("/a");
    var flush = Duration.ofMillis(1);
    assertEquals(
        List.of(Level.OK),
        DriveChecks.disk(drive, new DiskFacts("xfs", 100 * GIB, 50 * GIB, Optional.empty(), flush))
            .stream()
            .map(Finding::level)
            .toList());
    var flaws =
        DriveChecks.disk(drive, new DiskFacts("nfs", 100 * GIB, 50 * GIB, Optional.empty(), flush));
    assertTrue(flaws.getFirst().toString().startsWith("problem  drive /a, file system: nfs"));
  }

  @Test
  void foldersAreLeftAsTheyWere(@TempDir Path folder) throws IOException {
    var empty = Files.createDirectory(folder.resolve("empty"));
    var absent = folder.resolve("absent");
    var found = DriveChecks.of(folder.resolve("data"), List.of(empty), List.of(absent));
    assertTrue(found.toString().contains("problem  drive " + absent), found.toString());
    assertTrue(found.getLast().text().startsWith(folder.resolve("data") + ", " + empty + " are"));
    assertEquals(List.of("empty"), List.of(folder.toFile().list()));
    assertEquals(0, empty.toFile().list().length);
  }
}
