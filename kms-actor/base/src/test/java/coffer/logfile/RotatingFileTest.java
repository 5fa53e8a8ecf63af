package coffer.logfile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log whose folder is exchanged while it is open. */
final class RotatingFileTest {
  @TempDir Path mount;
  @TempDir Path away;

  private record OneFullFile(Path next, List<Path> list) implements RotatingFile.FullFiles {}

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyAPinnedLogStaysOnItsDisk(boolean pinned) throws IOException {
    var path = mount.resolve("log");
    var rotation = new Rotation(1 << 20, Duration.ZERO, 0);
    var full = new OneFullFile(mount.resolve("log-1"), List.of());
    try (var log = new RotatingFile(path, pinned, rotation, full, InstantSource.system())) {
      var disk = Files.move(mount, away.resolve("disk"));
      Files.createDirectory(mount);
      log.append(new byte[] {'a', '\n'});
      assertEquals("a\n", Files.readString(pinned ? disk.resolve("log") : path));
      assertEquals(!pinned, Files.exists(path));
    }
  }
}
