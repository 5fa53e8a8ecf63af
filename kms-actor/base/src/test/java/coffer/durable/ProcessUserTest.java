package coffer.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessUserTest {
  @Test
  void ownsNewFiles(@TempDir Path folder) throws Exception {
    var file = Files.createFile(folder.resolve("file"));
    assertEquals(Files.getOwner(file).getName(), ProcessUser.name());
  }
}
