package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FolderIdentityTest {
  @TempDir Path data;

  /** Commands open the folder too, and must leave the way back open. */
  @ParameterizedTest
  @ValueSource(strings = {"1", "2", "3", "4"})
  void folderOfAnEarlierReleaseKeepsItsVersionUntilANodeRaisesIt(String version)
      throws IOException {
    var file = data.resolve("identity");
    DataFolder.open(data, "zone1-az1").close();
    var current = CheckedFile.load(file);
    assertEquals("5", current.getProperty("version"));
    var earlier = CheckedFile.load(file);
    earlier.setProperty("version", version);
    CheckedFile.write(file, earlier);

    try (var folder = DataFolder.open(data, "zone1-az1")) {
      assertEquals(earlier, CheckedFile.load(file));
      folder.closeToEarlierReleases(() -> {});
    }

    assertEquals(current, CheckedFile.load(file));
  }
}
