package coffer.node.storage.drive;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RemoteFoldersTest {
  @TempDir private Path root;

  private Path folder(String name) throws IOException {
    return Files.createDirectories(root.resolve(name));
  }

  private void require(Path folder) {
    new RemoteFolders(List.of(root.resolve("served"))).require(folder);
  }

  private String assertRefused(String reason, Path folder) {
    var refusal = assertThrows(DriveException.class, () -> require(folder));
    var message = String.valueOf(refusal.getMessage());
    assertTrue(message.contains(reason), message);
    return message;
  }

  @Test
  void aNewDiskAndOneThatHasMovedPass() throws IOException {
    folder("new/lost+found");
    assertDoesNotThrow(() -> require(root.resolve("new")));
    new DriveFolder(folder("moved"), false)
        .stamp(new DriveIdentity("0".repeat(32), "1".repeat(32), "12345678"));
    assertDoesNotThrow(() -> require(root.resolve("moved")));
  }

  @Test
  void nothingIsCreatedOverwrittenOrNamed() throws IOException {
    assertRefused("no such folder", root.resolve("typo"));
    folder("srv/mirror/debian");
    assertRefused("not empty", root.resolve("srv"));
    Files.createFile(folder("home").resolve("salaries"));
    assertFalse(assertRefused("not empty", root.resolve("home")).contains("salaries"));
    Files.writeString(folder("notes").resolve("drive"), "not an identity");
    assertRefused("not empty", root.resolve("notes"));
  }

  @Test
  void keysAreNotPutWhereOthersReachThem() throws IOException {
    var inside = folder("served/empty");
    assertRefused("file-systems", inside);
    assertRefused("file-systems", Files.createSymbolicLink(root.resolve("link"), inside));
    var shared = folder("shared");
    Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("rwxrwxrwx"));
    assertRefused("every user", shared);
    Files.createFile(folder("other").resolve("identity"));
    assertRefused("inside a data folder", folder("other/chunks/files"));
  }
}
