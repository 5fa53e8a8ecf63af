package coffer.vital;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PrivateFileTest {
  private static final byte[] KEY = {1, 2, 3};

  @TempDir Path folder;

  @Test
  void replacedKeyAndWhatACrashLeftAreOverwritten() throws IOException {
    var file = Files.write(folder.resolve("key"), KEY);
    try (var old = Files.newInputStream(file);
        var partial = Files.newInputStream(Files.write(folder.resolve("key.partial"), KEY))) {
      PrivateFile.supersede(file, new byte[] {4});

      assertArrayEquals(new byte[3], old.readAllBytes());
      assertArrayEquals(new byte[3], partial.readAllBytes());
    }
    assertArrayEquals(new byte[] {4}, Files.readAllBytes(file));
  }

  @Test
  void keyWithAnotherNameStays() throws IOException {
    var kept = Files.write(folder.resolve("kept"), KEY);

    PrivateFile.erase(Files.createSymbolicLink(folder.resolve("key"), kept));
    PrivateFile.erase(Files.createLink(folder.resolve("key"), kept));

    assertFalse(Files.exists(folder.resolve("key")));
    assertArrayEquals(KEY, Files.readAllBytes(kept));
  }
}
