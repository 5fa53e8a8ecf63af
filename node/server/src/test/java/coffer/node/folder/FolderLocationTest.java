package coffer.node.folder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.folder.FolderLocation.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FolderLocationTest {
  @TempDir private Path temp = Path.of("");
  private Path data = Path.of("");

  @BeforeEach
  void startOnce() throws IOException {
    data = Files.createDirectory(temp.resolve("data"));
    assertFalse(isCopy(data));
    new FolderLocation(data).record();
  }

  private static boolean isCopy(Path folder) throws IOException {
    return new FolderLocation(folder).isCopy();
  }

  @Test
  void folderStaysItselfUnderAnotherPathAndOtherPermissions() throws IOException {
    assertFalse(isCopy(data));
    assertFalse(isCopy(Files.createSymbolicLink(temp.resolve("mount"), data)));
    Files.setPosixFilePermissions(
        data.resolve(FolderLocation.FILE), PosixFilePermissions.fromString("rw-rw----"));
    assertFalse(isCopy(Files.move(data, temp.resolve("renamed"))));
  }

  @Test
  void copyIsOneUntilItIsRecordedEvenInThePlaceOfItsOriginal() throws Exception {
    // Times of birth advance with the kernel's tick.
    Thread.sleep(20);
    var copy = Files.createDirectory(temp.resolve("copy"));
    Files.copy(
        data.resolve(FolderLocation.FILE),
        copy.resolve(FolderLocation.FILE),
        StandardCopyOption.COPY_ATTRIBUTES);
    assertTrue(isCopy(copy));
    assertFalse(isCopy(data));
    Files.move(data, temp.resolve("old"));
    assertTrue(isCopy(Files.move(copy, data)));
    new FolderLocation(data).record();
    assertFalse(isCopy(data));
  }

  @Test
  void emptiedFileMarksACopy() throws IOException {
    Files.writeString(data.resolve(FolderLocation.FILE), "");
    assertTrue(isCopy(data));
  }

  @ParameterizedTest
  @CsvSource({
    "5, 7, 6, true, true",
    "5, 8, 5, true, false",
    "5, 8, 0, true, true",
    "5, 7, 0, true, false",
    "0, 8, 5, true, true",
    "0, 8, 0, false, false"
  })
  void timeOfBirthDecidesAndElseAStableInode(
      long born, String foundInode, long foundBorn, boolean stable, boolean differs) {
    assertEquals(
        differs,
        new Identity("7", born, "/a")
            .differsFrom(new Identity(foundInode, foundBorn, "/b"), stable));
  }
}
