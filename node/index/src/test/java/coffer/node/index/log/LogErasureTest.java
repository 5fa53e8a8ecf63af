package coffer.node.index.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.LiveFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Also fails if another version of Ratis lacks the private methods that an erasure calls. */
@Timeout(120)
final class LogErasureTest {
  @TempDir private Path folder;

  private static boolean holdsSecret(TestCluster.Member member) throws IOException {
    try (var files = LiveFolder.walk(member.directory)) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        if (new String(LiveFolder.read(file), StandardCharsets.ISO_8859_1).contains("SECRET")) {
          return true;
        }
      }
    }
    return false;
  }

  @Test
  void entriesLeaveTheFilesAndAReplicaThatMissedThemCatchesUp() throws Exception {
    try (var cluster = new TestCluster(folder)) {
      var all = cluster.formed("a", "b", "c");
      var absent = all.getLast();
      absent.stop();
      var texts = new ArrayList<>(List.of("SECRET"));
      cluster.awaitLeader().propose("SECRET");

      for (var member : all.subList(0, 2)) {
        TestCluster.awaitTexts(texts, member);
        assertTrue(holdsSecret(member));
        long last = member.log().closeSegment();
        assertEquals(last, member.log().closeSegment());
        assertFalse(member.log().erase(last), "the log would have no entry left");
        texts.add("after " + last);
        cluster.awaitLeader().propose(texts.getLast());
        TestCluster.awaitTexts(texts, member);
        assertFalse(cluster.awaitLeader().log().followersHave(last));
        member.notebook.persist();
        while (!member.log().erase(last)) {
          Thread.sleep(10);
        }
        assertFalse(holdsSecret(member));
      }

      all.getFirst().stop();
      all.getFirst().start();
      absent.start();
      texts.add("later");
      cluster.awaitLeader().propose("later");
      TestCluster.awaitTexts(texts, all.toArray(TestCluster.Member[]::new));
    }
  }
}
