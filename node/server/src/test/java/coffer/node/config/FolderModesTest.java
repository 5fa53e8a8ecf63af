package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FolderModesTest {
  @TempDir Path outside;

  private Path folder;

  /** As older releases left it. */
  @BeforeEach
  void make() throws IOException {
    folder = Files.createDirectories(outside.resolve("data"));
    Files.createDirectories(folder.resolve("chunks/db"));
    for (var name : new String[] {"identity", "chunks/db/000007.sst"}) {
      Files.createFile(folder.resolve(name));
      set(folder.resolve(name), "rw-r--r--");
    }
    for (var name : new String[] {"", "chunks", "chunks/db"}) {
      set(folder.resolve(name), "rwxr-xr-x");
    }
  }

  private static void set(Path file, String mode) throws IOException {
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
  }

  private static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }

  private Map<String, String> modes() throws IOException {
    var modes = new TreeMap<String, String>();
    try (var files = Files.walk(folder)) {
      for (var file : files.toList()) {
        modes.put(folder.relativize(file).toString(), mode(file));
      }
    }
    return modes;
  }

  @Test
  void oldFolderBecomesOwnerOnly() throws IOException {
    FolderModes.restrict(folder);
    assertEquals(
        Map.of(
            "",
            "rwx------",
            "chunks",
            "rwx------",
            "chunks/db",
            "rwx------",
            "chunks/db/000007.sst",
            "rw-------",
            "identity",
            "rw-------"),
        modes());
  }

  /** Who was stopped in the middle goes on; who was not does not look at every file again. */
  @Test
  void interruptedChangeOfModesIsResumed() throws IOException {
    set(folder, "rwx------");
    FolderModes.restrict(folder);
    assertEquals("rw-------", mode(folder.resolve("chunks/db/000007.sst")));
    set(folder.resolve("chunks/db/000007.sst"), "rw-r--r--");
    set(folder, "rwxr-xr-x");
    FolderModes.restrict(folder);
    assertEquals("rwx------", mode(folder));
    assertEquals("rw-r--r--", mode(folder.resolve("chunks/db/000007.sst")));
  }

  @Test
  void linkTargetsAreUnchanged() throws IOException {
    var elsewhere = Files.createFile(outside.resolve("elsewhere"));
    set(elsewhere, "rw-r--r--");
    Files.createSymbolicLink(folder.resolve("link"), elsewhere);
    FolderModes.restrict(folder);
    assertEquals("rw-r--r--", mode(elsewhere));
  }
}
