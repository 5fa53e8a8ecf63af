package coffer.node.index.log.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.file.LogFiles;
import coffer.node.index.log.file.SegmentFile;
import coffer.node.index.log.file.SegmentWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log has entries 0 to 5 of term 7, and the odd ones are configurations. */
final class FailedWritesTest {
  private static final String VOTE = "term=7\nvotedFor=5e\n";

  @TempDir private Path group;
  private Path log;

  @BeforeEach
  void writeLog() throws IOException {
    log = Files.createDirectory(group.resolve("current"));
    append(0, 5);
    Files.writeString(log.resolve("raft-meta"), VOTE);
  }

  private void append(long first, long last) throws IOException {
    try (var writer = new SegmentWriter(log, first)) {
      for (long index = first; index <= last; index++) {
        var entry = LogEntryProto.newBuilder().setTerm(7).setIndex(index);
        if (index % 2 == 1) {
          entry.setConfigurationEntry(RaftConfigurationProto.getDefaultInstance());
        }
        writer.append(entry.build());
      }
    }
  }

  private void start(long durableIndex, long acknowledgedIndex) throws IOException {
    var durable = new LogPosition(7, durableIndex);
    FailedWrites.repair(group, "self", durable);
    LogFiles.check(group, durable, new LogPosition(7, acknowledgedIndex));
  }

  @Test
  void emptyOrOutdatedVoteIsReplacedByOneInALaterTerm() throws IOException {
    new VotedTerm(group).raise(2_000);
    for (var content : List.of("", "term=6\nvotedFor=5e\n")) {
      Files.writeString(log.resolve("raft-meta"), content);
      start(0, 5);
      var vote = LogFiles.readVote(log);
      assertTrue(Long.parseLong(vote.getProperty("term")) > 2_000, vote::toString);
      assertEquals("self", vote.getProperty("votedFor"));
    }
  }

  @Test
  void intactVoteStaysAndGarbledVoteIsRefused() throws IOException {
    start(0, 5);
    assertEquals(VOTE, Files.readString(log.resolve("raft-meta")));
    Files.writeString(log.resolve("raft-meta"), "term=x");
    assertThrows(DamagedLogException.class, () -> start(0, 5));
  }

  @Test
  void emptyFileOfVotersGetsTheConfigurationFromWhichTheLogIsApplied() throws IOException {
    var voters = log.resolve("raft-meta.conf");
    long[] expected = {1, 1, 1, 3, 3, 5};
    for (int durable = 0; durable < expected.length; durable++) {
      Files.write(voters, new byte[0]);
      start(durable, 5);
      assertEquals(
          expected[durable], LogEntryProto.parseFrom(Files.readAllBytes(voters)).getIndex());
    }
  }

  @Test
  void lostTruncationIsRepeatedUnlessItWouldDropAcknowledgedEntries() throws IOException {
    var segment = SegmentFile.in(log).getFirst().path();
    var renamed = Files.move(segment, log.resolve("log_0-2"));
    long size = Files.size(renamed);
    assertThrows(DamagedLogException.class, () -> start(0, 3));
    assertEquals(size, Files.size(renamed));

    var untruncated = Files.readAllBytes(renamed);
    start(0, 2);
    assertEquals(2, LogFiles.last(log).orElseThrow().index());

    Files.write(renamed, untruncated);
    append(3, 8);
    start(0, 8);
    assertTrue(Files.size(renamed) < size);
  }
}
