package coffer.kms.asymmetric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnpackFolderTest {
  private static final String PROPERTY = "coffer.test.unpack-folder";

  @Test
  void libraryThatDidNotLoadIsDeleted(@TempDir Path configured) throws IOException {
    System.setProperty(PROPERTY, configured.toString());
    try (var _ = new UnpackFolder(PROPERTY)) {
      var unpacked = Files.createDirectory(Path.of(System.getProperty(PROPERTY), "libraries"));
      assertTrue(Files.createFile(unpacked.resolve("library.so")).startsWith(configured));
    }
    assertEquals(configured.toString(), System.clearProperty(PROPERTY));
    assertEquals(0, configured.toFile().list().length);
  }
}
