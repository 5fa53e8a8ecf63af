package coffer.bench.overload;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeRecordsTest {
  private static NodeRecords.NodeFiles node(Path data) throws IOException {
    vote(data, 4);
    return new NodeRecords.NodeFiles(
        data,
        Files.writeString(data.resolve("log"), "WARN restarting the node\n"),
        Files.writeString(data.resolve("pauses"), "Total: 9000000000 ns\n"));
  }

  private static void vote(Path data, int term) throws IOException {
    var folder = Files.createDirectories(data.resolve("raft/group/current"));
    Files.writeString(folder.resolve("raft-meta"), "#\nterm=" + term + "\nvotedFor=a\n");
  }

  @Test
  void countsWhatHappenedSinceItsCreation(@TempDir Path one, @TempDir Path other)
      throws IOException {
    var nodes = List.of(node(one), node(other));
    var records = new NodeRecords(nodes);
    assertEquals(
        Map.of(Figure.ELECTIONS, 0.0, Figure.RESTARTS, 0.0, Figure.PAUSE_SECONDS, 0.0),
        records.read());
    vote(one, 6);
    vote(other, 5);
    Files.writeString(nodes.getLast().log(), "WARN restarting the node\n", APPEND);
    Files.writeString(nodes.getLast().pauses(), "Total: 1500000000 ns\nTotal: 7 ns\n", APPEND);
    assertEquals(
        Map.of(Figure.ELECTIONS, 2.0, Figure.RESTARTS, 1.0, Figure.PAUSE_SECONDS, 1.5),
        records.read());
  }
}
