package coffer.node.index.log.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.Notebook;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RaftFolderTest {
  private static final int UUID_CHARS = 36;

  @TempDir Path directory;

  @Test
  void voterIdIsCreatedOnce() throws IOException {
    var folder = RaftFolder.made(directory);
    assertEquals(folder.peer(), folder.peer());
    assertEquals(UUID_CHARS, folder.peer().toString().length());
  }

  @Test
  void damagedVoterIdIsRejected() throws IOException {
    var folder = RaftFolder.made(directory);
    folder.peer();
    var file = directory.resolve("peer");
    var written = Files.readAllBytes(file);
    for (int bit = 0; bit < Byte.SIZE * written.length; bit++) {
      var changed = written.clone();
      changed[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
      Files.write(file, changed);
      assertThrows(DamagedLogException.class, folder::peer, "bit " + bit);
    }
  }

  @Test
  void logWithAcknowledgedEntriesIsKeptWithoutItsFormedFile() throws IOException {
    var folder = RaftFolder.made(directory);
    var group = RaftFolder.groupId("g");
    try (var mark = folder.checkedMark(group, new Notebook())) {
      mark.acknowledged(new LogPosition(1, 3));
    }
    Files.createDirectories(folder.log(group));
    assertThrows(DamagedLogException.class, () -> folder.checkedMark(group, new Notebook()));
    assertTrue(Files.exists(folder.log(group)));
  }

  @Test
  void voterIdOfEarlierVersionIsAccepted() throws IOException {
    var folder = RaftFolder.made(directory);
    var file = directory.resolve("peer");
    var id = folder.peer();
    Files.writeString(file, id.toString());
    assertEquals(id, folder.peer());
    Files.writeString(file, id.toString().substring(1));
    assertThrows(DamagedLogException.class, folder::peer);
    Files.writeString(file, "");
    assertThrows(DamagedLogException.class, folder::peer);
  }
}
