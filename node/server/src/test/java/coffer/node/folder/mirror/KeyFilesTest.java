package coffer.node.folder.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of copying the small files to a mirror. */
final class KeyFilesTest {
  /** A link to itself cannot be read, and this folder's name makes the error read like EBADMSG. */
  @Test
  void unreadableFilesAreReplaced(@TempDir Path home) throws IOException {
    var mirror = Files.createDirectory(home.resolve("Bad message"));
    var names = List.of("clock", "identity", "root-key.check");
    for (var name : names) {
      Files.writeString(home.resolve(name), name);
      Files.createSymbolicLink(mirror.resolve(name), Path.of(name));
    }
    var keys = KeyFiles.in(home);
    assertFalse(keys.hasCheckOf(mirror));

    keys.writeTo(mirror);

    for (var name : names) {
      assertEquals(name, Files.readString(mirror.resolve(name)));
    }
  }
}
