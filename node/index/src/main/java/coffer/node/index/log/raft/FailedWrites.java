package coffer.node.index.log.raft;

import coffer.node.index.log.LogPosition;
import coffer.node.index.log.VoterTerm;
import coffer.node.index.log.file.LogFiles;
import coffer.node.index.log.file.LogSegment;
import coffer.node.index.log.file.SegmentFile;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes {@code raft-meta} and {@code raft-meta.conf} again at a start, if Ratis failed to.
 *
 * <p>Ratis writes both files at each election, and goes on if that fails. On a full disk it even
 * puts the empty temporary file in place. The log has lost nothing then, and equal disks fill at
 * the same time, so refusing these replicas could cost the group its quorum.
 */
final class FailedWrites {
  private static final Logger LOG = LoggerFactory.getLogger(FailedWrites.class);

  private FailedWrites() {}

  /**
   * Repairs a closed log before it is checked. All other damage is left for the check to report.
   *
   * @param group the replica's folder
   * @param durable the last entry that the state machine holds without the log
   */
  static void repair(Path group, String self, LogPosition durable) {
    var log = group.resolve("current");
    try {
      if (Files.exists(log.resolve("raft-meta"))) {
        repairVote(log, self, durable, new VotedTerm(group));
      }
      if (isEmpty(log.resolve("raft-meta.conf"))) {
        repairVoters(log, durable);
      }
    } catch (IOException | IllegalArgumentException damaged) {
      LOG.debug("cannot repair {}: {}", log, Reason.of(damaged));
    }
  }

  /**
   * Raft allows a replica to raise its term at any time, at the cost of one election. To have voted
   * as far ahead as this goes, it must have missed the first entries of as many leaders, and have
   * lost the {@link VotedTerm} too.
   */
  private static void repairVote(Path log, String self, LogPosition durable, VotedTerm voted)
      throws IOException {
    long logged = LogFiles.last(log).orElse(durable).term();
    if (isEmpty(log.resolve("raft-meta"))
        || Long.parseLong(LogFiles.readVote(log).getProperty("term", "")) < logged) {
      LOG.warn("raft-meta in {} lacks the last term, and is written again", log);
      LogFiles.writeVote(log, Math.max(logged, voted.read()) + VoterTerm.UNSEEN_TERMS, self);
    }
  }

  /**
   * The file must name the voters at the state machine's last entry. If the log has only later
   * configurations, the first will do, since Ratis writes the file again as it applies each.
   */
  private static void repairVoters(Path log, LogPosition durable) throws IOException {
    var configurations = new ArrayList<LogEntryProto>();
    for (var segment : SegmentFile.in(log)) {
      LogSegment.read(
          segment.path(),
          segment.first(),
          (at, bytes) -> {
            var entry = LogEntryProto.parseFrom(bytes);
            if (entry.hasConfigurationEntry()
                && (configurations.isEmpty() || at.index() <= durable.index())) {
              configurations.add(entry);
            }
          });
    }
    if (!configurations.isEmpty()) {
      LOG.warn("raft-meta.conf in {} is empty, and is written again from the log", log);
      LogFiles.writeVoters(log, configurations.getLast());
    }
  }

  private static boolean isEmpty(Path file) throws IOException {
    return Files.exists(file) && Files.size(file) == 0;
  }
}
