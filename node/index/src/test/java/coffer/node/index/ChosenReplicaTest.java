package coffer.node.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.raft.RaftFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChosenReplicaTest {
  private static final String LOG = "raft/" + RaftFolder.prefix("objects");
  private static final List<String> OTHERS = List.of("index/region/CURRENT", "raft/peer");

  @TempDir Path data;
  private ChosenReplica replica;

  @BeforeEach
  void createTheOthers() throws IOException {
    replica = new ChosenReplica(data, "objects");
    create(OTHERS);
  }

  private void create(List<String> files) throws IOException {
    for (var file : files) {
      Files.createDirectories(data.resolve(file).getParent());
      Files.createFile(data.resolve(file));
    }
  }

  private List<String> files() throws IOException {
    try (var all = Files.walk(data)) {
      return all.filter(Files::isRegularFile)
          .map(file -> data.relativize(file).toString())
          .sorted()
          .toList();
    }
  }

  @Test
  void groupIsFoundedByOneStartOnly() throws IOException {
    assertFalse(replica.exists());
    replica.request(true);
    assertTrue(replica.exists() && replica.isToBeFounded());
    replica.opened();
    assertTrue(replica.exists());
    assertFalse(replica.isToBeFounded());
  }

  @Test
  void nextStartDeletesADismissedReplicaAndNothingElse() throws IOException {
    replica.request(true);
    create(List.of(LOG + "/current/log_1", LOG + ".mark", "index/objects/CURRENT"));
    replica.discardIfDismissed();
    assertTrue(replica.exists());

    replica.dismiss();
    assertFalse(replica.exists());
    replica.discardIfDismissed();
    assertEquals(OTHERS, files());
  }

  @Test
  void newReplicaInheritsNothingOfADismissedOne() throws IOException {
    replica.request(true);
    create(List.of("index/objects/CURRENT"));
    replica.dismiss();
    replica.request(false);
    assertTrue(replica.exists());
    assertFalse(replica.isToBeFounded() || Files.exists(replica.rows()));
  }
}
