package coffer.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FolderTreeTest {
  @TempDir private Path folder;

  @Test
  void listsFilesWhileOthersComeAndGo() throws Exception {
    var lasting = Files.createFile(Files.createDirectory(folder.resolve("deep")).resolve("file"));
    var renames = new FutureTask<>(this::renameOften);
    Thread.ofPlatform().start(renames);
    do {
      assertTrue(FolderTree.files(folder).contains(lasting));
    } while (!renames.isDone());
    assertTrue(FolderTree.files(folder).contains(renames.get()));
  }

  private Path renameOften() throws IOException {
    var file = Files.createFile(folder.resolve("0"));
    for (int name = 1; name < 5000; name++) {
      file = Files.move(file, folder.resolve(Integer.toString(name)));
    }
    return file;
  }

  @Test
  void missingFolderIsNotEmpty() {
    assertThrows(NoSuchFileException.class, () -> FolderTree.files(folder.resolve("missing")));
  }
}
