package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.runtime.LiveFolder;
import coffer.node.runtime.mark.StoredVersion;
import coffer.node.runtime.mark.TwoSlotFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A start finds the ahead-of-time cache that packaging made for it. */
final class StartIT {
  /** Of some 18,000; about 650 are lambdas of Scala, which the cache of JDK 25 does not take. */
  private static final int OTHERS_MAX = 1_200;

  @Test
  void mostClassesAreLoadedFromCache(@TempDir Path folder) throws Exception {
    var loaded = folder.resolve("loaded");
    var logged = Map.of("COFFER_JAVA_OPTS", "-Xlog:class+load:file=" + loaded);
    try (var server = StartedServer.startWith(logged)) {
      assertTrue(server.output().stream().anyMatch(line -> line.startsWith("coffer ready")));
    }
    var classes = Files.readAllLines(loaded);
    var others = classes.stream().filter(line -> !line.contains("shared objects file")).toList();
    assertTrue(classes.size() > 10_000, classes.size() + " classes");
    var some = others.stream().filter(line -> !line.contains("Lambda")).limit(50).toList();
    assertTrue(others.size() < OTHERS_MAX, () -> others.size() + " classes: " + some);
    assertTrue(others.stream().noneMatch(line -> line.contains(" picocli.")));
    // The first class from a signed jar makes the JVM check that jar's signature.
    assertEquals(
        List.of(), others.stream().filter(line -> line.contains(" org.bouncycastle.")).toList());
  }

  /** Its libraries' files too; and what a later release has written is left as it is. */
  @Test
  void dataFolderIsOwnerOnlyAndVersioned() throws Exception {
    try (var server = StartedServer.start("--tls")) {
      try (var files = LiveFolder.walk(server.data())) {
        for (var file : files.toList()) {
          try {
            var mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
            assertTrue(mode.endsWith("------"), file + " " + mode);
          } catch (NoSuchFileException _) {
            // The node has renamed or deleted a temporary file since it was listed.
          }
        }
      }
      server.stop();
      for (var mark : marks(server.data())) {
        var written = Files.readAllBytes(mark);
        Files.write(mark, raised(mark, written));
        var before = contents(server.data());
        var refused = assertThrows(StartException.class, () -> take(server.data()));
        assertTrue(String.valueOf(refused.getMessage()).contains(mark + " has format version "));
        assertEquals(before, contents(server.data()));
        Files.write(mark, written);
      }
      take(server.data());
    }
  }

  private static void take(Path data) {
    DataFolder.open(data, "zone1-az1").close();
  }

  private static List<Path> marks(Path data) throws IOException {
    var names = Set.of("identity", "root-key", "root-key.check", "ca.key", "format", "watermark");
    try (var files = LiveFolder.walk(data)) {
      var found =
          files
              .filter(
                  file -> {
                    var name = file.getFileName().toString();
                    return names.contains(name)
                        || name.endsWith(".mark")
                        || name.startsWith("log_");
                  })
              .toList();
      // Two watermarks, and a log and its mark for each of two groups.
      assertEquals(names.size() + 1 + 4, found.size(), found::toString);
      return found;
    }
  }

  /** With the next version in each place where it stands. */
  private static byte[] raised(Path mark, byte[] written) {
    var name = mark.getFileName().toString();
    if (name.equals("identity")) {
      return new String(written, StandardCharsets.UTF_8)
          .replaceFirst("version=[0-9]", "version=" + (StoredVersion.IDENTITY.known() + 1))
          .getBytes(StandardCharsets.UTF_8);
    }
    if (name.equals("format")) {
      return Integer.toString(StoredVersion.CHUNKS.known() + 1).getBytes(StandardCharsets.UTF_8);
    }
    var changed = written.clone();
    changed[name.startsWith("log_") ? "RaftLog".length() : 0]++;
    if (name.equals("root-key.check")) {
      changed[0] = (byte) (StoredVersion.ROOT_KEY_CHECK.known() + 1);
    }
    if (name.equals("watermark") || name.endsWith(".mark")) {
      changed[TwoSlotFile.SLOT_BYTES]++;
    }
    return changed;
  }

  private static Map<Path, String> contents(Path data) throws Exception {
    var contents = new TreeMap<Path, String>();
    try (var files = LiveFolder.walk(data)) {
      for (var file : files.toList()) {
        var bytes = Files.isDirectory(file) ? new byte[0] : Files.readAllBytes(file);
        var hash = MessageDigest.getInstance("SHA-256").digest(bytes);
        contents.put(file, HexFormat.of().formatHex(hash) + Files.getLastModifiedTime(file));
      }
    }
    return contents;
  }
}
