package coffer.node.index.log;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The flushes of a real log's folder, as the JDK's flight recorder sees them. */
@Timeout(120)
final class FolderFlushesTest {
  @TempDir private Path folder;

  /** How often each method of {@code FolderFlushes} has had the folder flushed. */
  private final Map<String, Integer> flushes = new ConcurrentHashMap<>();

  @Test
  void folderIsFlushedForAVoteAClosedSegmentAndANewOne() throws Exception {
    try (var recorder = new RecordingStream();
        var cluster = new TestCluster(folder)) {
      recorder.enable("jdk.FileForce").withThreshold(Duration.ZERO).withStackTrace();
      recorder.onEvent("jdk.FileForce", this::note);
      recorder.startAsync();
      cluster.founder("a").start();
      var leader = cluster.awaitLeader();
      leader.propose("first");
      awaitFlush("of the vote", "persist", 0);
      awaitFlush("of the first segment", "flush", 0);

      int closed = flushes.getOrDefault("flushIfClosed", 0);
      int begun = flushes.getOrDefault("flush", 0);
      assertTrue(leader.log().closeSegment() > 0);
      awaitFlush("of the closed segment", "flushIfClosed", closed);

      leader.propose("second");
      awaitFlush("of the new segment", "flush", begun);
    }
  }

  private void note(RecordedEvent flush) {
    var path = flush.getString("path");
    if (path != null && path.startsWith(folder.toString()) && path.endsWith("/current")) {
      for (var frame : flush.getStackTrace().getFrames()) {
        if (frame.getMethod().getType().getName().contains(".raft.FolderFlushes")) {
          flushes.merge(frame.getMethod().getName(), 1, Integer::sum);
        }
      }
    }
  }

  private void awaitFlush(String what, String method, int before) {
    TestCluster.await("the flush " + what, () -> flushes.getOrDefault(method, 0) > before);
  }
}
