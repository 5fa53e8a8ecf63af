package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.node.config.DataFolder;
import coffer.node.config.SecretLinks;
import coffer.node.runtime.Folders;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A start mends the small files of a data folder, and obeys an operator who moves the root key. */
final class VitalFilesIT {
  /** The other files at the top of a data folder and in tls/, none of which the store needs. */
  private static final String DISPENSABLE =
      "lock|clock|location|policies-checked|scrub-.*|audit.*|endpoint\\..*";

  @TempDir Path folder;

  private enum Damage {
    FLIPPED,
    ZEROED,
    TRUNCATED,
    MISSING;

    void applyTo(Path file) throws IOException {
      var content = Files.readAllBytes(file);
      switch (this) {
        case FLIPPED -> {
          // In most files, this makes the version look like that of a later release.
          if (content.length > 0) {
            content[0] ^= 2;
          }
          Files.write(file, content);
        }
        case ZEROED -> Files.write(file, new byte[content.length]);
        case TRUNCATED -> Files.write(file, Arrays.copyOf(content, content.length / 2));
        case MISSING -> Files.delete(file);
      }
    }
  }

  @Test
  void storeSurvivesDamageToEverySmallFile() throws IOException {
    var data = folder.resolve("data");
    startAndStop("");
    var files = new ArrayList<>(Folders.list(data));
    files.addAll(Folders.list(DataFolder.tls(data)));
    Stream.of("raft/peer", "raft/part", "index/part", "chunks/part", "chunks/format")
        .map(data::resolve)
        .forEach(files::add);
    files.removeIf(file -> !Files.isRegularFile(file) || file.toString().endsWith(".copy"));
    // The key and the credentials are in the host folder, and so are their copies.
    files.replaceAll(SecretLinks::target);
    var expected = new HashMap<Path, byte[]>();
    for (var file : files) {
      if (!file.getFileName().toString().matches(DISPENSABLE + "|part")) {
        expected.put(file, Files.readAllBytes(file));
      }
    }
    // A folder of an earlier release has no copies.
    for (var file : files) {
      VitalFile.unprotect(file);
    }
    startAndStop("");

    for (var damage : Damage.values()) {
      for (var file : files) {
        damage.applyTo(file);
      }
      startAndStop("");
      for (var file : expected.entrySet()) {
        assertArrayEquals(
            file.getValue(), Files.readAllBytes(file.getKey()), damage + " " + file.getKey());
      }
    }

    var onHost = data.resolve("root-key").toRealPath();
    var moved = Files.move(onHost, folder.resolve("key"));
    startAndStop("root-key-file = \"" + moved + "\"");
    assertFalse(VitalFile.exists(data.resolve("root-key")) || VitalFile.exists(onHost));
  }

  private void startAndStop(String settings) throws IOException {
    var config = Files.writeString(folder.resolve("coffer.conf"), settings);
    var options =
        List.of("--data=" + folder.resolve("data"), "--port=0", "--tls", "--config=" + config);
    new EmbeddedNode(options, Map.of(), Clock.systemUTC()).stop();
  }
}
