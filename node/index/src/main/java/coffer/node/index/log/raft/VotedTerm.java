package coffer.node.index.log.raft;

import coffer.durable.DurableFile;
import coffer.node.index.log.file.LogFiles;
import coffer.node.runtime.mark.TwoSlotFile;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A checksummed copy of the last term in which a replica has voted or led.
 *
 * <p>Ratis keeps the term and the vote in {@code raft-meta}, without a checksum. A flipped bit that
 * raises the term or garbles the candidate's id only makes the replica refuse more. One that lowers
 * the term lets it vote twice, or follow a deposed leader, and the log shows this only if it has an
 * entry of that term. So a start raises the term to the copy's, which Raft allows at any time.
 *
 * <p>The copy is a lower bound, and may be missing. Like a watermark, it is flushed in the
 * background: a further fsync for each vote would make elections fail on slow disks.
 */
final class VotedTerm {
  private static final Logger LOG = LoggerFactory.getLogger(VotedTerm.class);

  private final Path group;
  private final Path file;

  /**
   * @param group the replica's folder
   */
  VotedTerm(Path group) {
    this.group = group;
    file = group.resolve("voted-term");
  }

  /** Records a term before another replica learns of the vote. Blocks, and never fails. */
  synchronized void raise(long term) {
    try (var slots = TwoSlotFile.openOrReplace(file, 1)) {
      if (term > slots.number(0)) {
        slots.write(term);
        Thread.startVirtualThread(this::flush);
      }
    } catch (IOException failed) {
      warn(failed);
    }
  }

  private void flush() {
    try {
      DurableFile.force(file);
      DurableFile.forceFolder(group);
    } catch (IOException failed) {
      warn(failed);
    }
  }

  /**
   * Repairs a checked, closed log that has forgotten a vote. The replica then counts as having
   * voted for itself, so that it denies all candidates of that term.
   */
  void restore(String self) throws IOException {
    var log = group.resolve("current");
    if (Files.notExists(log.resolve("raft-meta"))) {
      return;
    }
    var vote = LogFiles.readVote(log);
    long term = Long.parseLong(vote.getProperty("term"));
    var candidate = vote.getProperty("votedFor");
    long voted = read();
    if (term < voted || candidate == null || (term == voted && candidate.isEmpty())) {
      LOG.warn("raft-meta in {} has lost the last vote, and is written again", log);
      LogFiles.writeVote(log, Math.max(term, voted), self);
    }
  }

  /** Returns -1 if the copy is missing or damaged. */
  long read() {
    try {
      var content = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
      return TwoSlotFile.numbersIn(content, 1).map(numbers -> numbers[0]).orElse(-1L);
    } catch (IOException failed) {
      warn(failed);
      return -1;
    }
  }

  private void warn(IOException failure) {
    LOG.warn("cannot use {}, the copy of the last vote: {}", file, Reason.of(failure));
  }
}
