package coffer.node.index.log.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A segment is written as the end of its name, and a digit for the term of each entry. */
final class LostRenamesTest {
  @TempDir private Path group;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "an election, 0, inprogress_0:111 inprogress_3:22, 0-2:111 inprogress_3:22",
    "two elections, 0, inprogress_0:11 inprogress_2:2 inprogress_3:3, 0-1:11 2-2:2 inprogress_3:3",
    "a full segment, 0, inprogress_0:111 inprogress_3:1, 0-2:111 inprogress_3:1",
    "an empty successor, 0, inprogress_0:111 inprogress_3:, 0-2:111 inprogress_3:",
    "a truncated open segment, 0, inprogress_0:1111 inprogress_2:2, 0-1:11 inprogress_2:2",
    "a truncated closed segment, 0, 0-3:1111 inprogress_2:222, 0-1:11 inprogress_2:222",
    "a truncation without its rename, 0, 0-3:11 inprogress_2:2, 0-1:11 inprogress_2:2",
    "a purge, 6, 0-1:11 4-5:11 inprogress_6:22, 4-5:11 inprogress_6:22",
    "an installed snapshot, 8, 0-1:11 inprogress_2:1 inprogress_9:2, inprogress_9:2"
  })
  void stepsThatWereUndoneAreRepeated(String step, long durable, String found, String repaired)
      throws IOException {
    write(found);
    check(durable);
    assertEquals(repaired, read(), step);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "missing entries, 0, inprogress_0:11 inprogress_3:2",
    "a gap that the index does not cover, 2, 0-1:11 inprogress_4:2",
    "a stale segment behind its replacement, 0, 0-1:11 inprogress_2:333 inprogress_4:2",
    "a stale segment just after it, 0, 0-1:11 inprogress_2:33 inprogress_4:2",
    "a lost truncation of several segments, 0, 0-2:111 inprogress_1:333 3-3:2 inprogress_4:2",
    "two segments with one first entry, 0, 0-1:11 2-3:22 inprogress_2:3"
  })
  void otherLogsAreRefusedAndLeftAsTheyAre(String damage, long durable, String found)
      throws IOException {
    write(found);
    var before = read();
    assertThrows(DamagedLogException.class, () -> check(durable), damage);
    assertEquals(before, read());
  }

  private void check(long durable) throws IOException {
    var at = new LogPosition(1, durable);
    LogFiles.check(group, at, at);
  }

  private void write(String segments) throws IOException {
    var log = Files.createDirectory(group.resolve("current"));
    LogFiles.writeVote(log, 9, "self");
    for (var segment : segments.split(" ", -1)) {
      var nameAndTerms = segment.split(":", -1);
      long first = Long.parseLong(nameAndTerms[0].replaceAll("inprogress_|-.*", ""));
      var draft = Files.createTempDirectory(group, "draft");
      try (var writer = new SegmentWriter(draft, first)) {
        for (int term : nameAndTerms[1].chars().toArray()) {
          writer.append(
              LogEntryProto.newBuilder().setTerm(term - '0').setIndex(writer.next()).build());
        }
      }
      Files.move(draft.resolve("log_inprogress_" + first), log.resolve("log_" + nameAndTerms[0]));
    }
  }

  private String read() throws IOException {
    var segments = new ArrayList<String>();
    for (var segment : SegmentFile.in(group.resolve("current"))) {
      var text = new StringBuilder(segment.path().toFile().getName().replace("log_", "") + ":");
      LogSegment.read(segment.path(), segment.first(), (at, _) -> text.append(at.term()));
      segments.add(text.toString());
    }
    return String.join(" ", segments);
  }
}
