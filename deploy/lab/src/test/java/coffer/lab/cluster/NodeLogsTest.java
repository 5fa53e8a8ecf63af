package coffer.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeLogsTest {
  private static final String BLOB = "0101a290da8342ca0968b13da7f348b9";

  @Test
  void aFindingIsFollowedByWhatNodesSaidAboutItsBlob(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("z1n2.log"), "started\nblob " + BLOB + " was abandoned\n");
    Files.writeString(folder.resolve("z1n1.log"), "copied blob " + BLOB + "\nstopped\n");
    var logs = new NodeLogs(folder);
    var finding = "run " + BLOB + " of zone1-az1 is whole on [z1n1] only";
    assertEquals(
        List.of(
            finding
                + "\n      z1n1.log: copied blob "
                + BLOB
                + "\n      z1n2.log: blob "
                + BLOB
                + " was abandoned",
            "the rows of region differ"),
        logs.explain(List.of(finding, "the rows of region differ")));
  }

  @Test
  void violationIsFoundBehindHalfOfACharacter(@TempDir Path logs) throws IOException {
    var log = Files.write(logs.resolve("a.log"), new byte[] {(byte) 0xc3, '\n'});
    assertEquals(List.of(), new NodeLogs(logs).violations());
    var line = "ERROR invariant violated: MOVE_KEEPS_PIECE: piece 1";
    Files.writeString(log, line, StandardOpenOption.APPEND);
    assertEquals(List.of("a.log: " + line), new NodeLogs(logs).violations());
  }
}
