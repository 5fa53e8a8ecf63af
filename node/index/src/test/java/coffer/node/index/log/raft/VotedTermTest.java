package coffer.node.index.log.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.file.LogFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica has voted in term 17, of which its log has no entry yet. */
final class VotedTermTest {
  private static final String VOTE = "#\nterm=17\nvotedFor=5e\n";

  @TempDir private Path group;
  private Path meta;

  @BeforeEach
  void createFolder() throws IOException {
    meta = Files.createDirectory(group.resolve("current")).resolve("raft-meta");
  }

  @Test
  void noFlippedBitAllowsASecondVote() throws IOException {
    new VotedTerm(group).raise(17);
    new VotedTerm(group).raise(16);
    for (int bit = 0; bit < VOTE.length() * Byte.SIZE; bit++) {
      var bytes = VOTE.getBytes(StandardCharsets.US_ASCII);
      bytes[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      Files.write(meta, bytes);
      try {
        LogFiles.check(group, LogPosition.NONE, LogPosition.NONE);
      } catch (DamagedLogException refused) {
        continue;
      }
      new VotedTerm(group).restore("self");
      var vote = LogFiles.readVote(group.resolve("current"));
      assertTrue(Long.parseLong(vote.getProperty("term")) >= 17, vote::toString);
      assertFalse(vote.getProperty("votedFor", "").isEmpty(), vote::toString);
    }
  }

  @Test
  void intactVoteStaysWithAMissingDamagedOlderOrCurrentCopy() throws IOException {
    Files.writeString(meta, VOTE);
    var copy = new VotedTerm(group);
    copy.restore("self");
    Files.writeString(group.resolve("voted-term"), "damaged".repeat(100));
    copy.restore("self");
    copy.raise(16);
    copy.restore("self");
    copy.raise(17);
    copy.restore("self");
    assertEquals(VOTE, Files.readString(meta));
  }
}
