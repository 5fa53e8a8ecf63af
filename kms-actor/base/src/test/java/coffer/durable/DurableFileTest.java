package coffer.durable;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DurableFileTest {
  private static final byte[] CONTENT = {1, 2, 3};

  @TempDir private Path folder;

  @Test
  void leftoverTemporaryFileIsReplaced() throws IOException {
    Files.write(folder.resolve("file.partial"), new byte[100]);
    Files.write(folder.resolve("file"), new byte[10]);
    DurableFile.replace(folder.resolve("file"), CONTENT);
    assertArrayEquals(CONTENT, Files.readAllBytes(folder.resolve("file")));
    try (var left = Files.list(folder)) {
      assertEquals(1, left.count());
    }
  }

  @Test
  void filesAndFoldersAreOwnerOnly() throws IOException {
    var made = folder.resolve("one/two");
    DurableFile.createFolders(made);
    DurableFile.createFolders(made);
    assertEquals("rwx------", permissions(folder.resolve("one")));
    assertEquals("rwx------", permissions(made));
    var file = made.resolve("file");
    Files.write(file, new byte[10]);
    DurableFile.replace(file, CONTENT);
    assertEquals("rw-------", permissions(file));
  }

  @Test
  void createFoldersRejectsFile() throws IOException {
    var file = Files.write(folder.resolve("file"), CONTENT);
    assertThrows(IOException.class, () -> DurableFile.createFolders(file));
  }

  @Test
  void replaceRequiresExistingFolder() {
    assertThrows(
        NoSuchFileException.class, () -> DurableFile.replace(folder.resolve("none/file"), CONTENT));
  }

  private static String permissions(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }
}
