package coffer.node.index.log.file;

import coffer.durable.DurableFile;
import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogPosition;
import coffer.node.runtime.BadInodes;
import coffer.node.runtime.DiskErrors;
import coffer.stage.Reason;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The check of a group's log files before Ratis opens them. Ratis would silently drop some damage,
 * and refuse some logs that have lost nothing; the {@link LogWatermark} distinguishes the two:
 *
 * <ul>
 *   <li>a segment that is damaged at or before an acknowledged entry is refused,
 *   <li>an incomplete entry after the last acknowledged one, as a power cut leaves it, is
 *       truncated,
 *   <li>so are entries beyond the last one in a segment's name. Ratis truncates a segment and
 *       renames it without a flush, so a power cut can bring them back,
 *   <li>{@link LostRenames} are repeated.
 * </ul>
 *
 * <p>The folder {@code <group's UUID>/current}: {@link SegmentFile}s, {@code raft-meta} with the
 * term and the vote, {@code raft-meta.conf} with the voters, as an entry in protobuf.
 */
public final class LogFiles {
  private static final Logger LOG = LoggerFactory.getLogger(LogFiles.class);

  private LogFiles() {}

  /**
   * Checks the log, and truncates an incomplete entry at its end.
   *
   * @param group may be absent
   * @param durable the last entry that the state machine holds without the log
   * @param acknowledged the last entry that state machine or log must hold
   * @throws DamagedLogException when they do not, or when entries between state machine and log are
   *     missing
   */
  public static void check(Path group, LogPosition durable, LogPosition acknowledged)
      throws IOException {
    requireInodes(group.resolve("current"));
    LostRenames.repeat(group.resolve("current"), durable);
    var last = LogPosition.NONE;
    var next = -1L;
    var segments = SegmentFile.in(group.resolve("current"));
    long required = Math.max(acknowledged.index(), durable.index());
    for (var segment : segments) {
      if (next >= 0 && segment.first() != next) {
        throw new DamagedLogException(
            "entries "
                + next
                + " to "
                + (segment.first() - 1)
                + " before "
                + segment.path()
                + " are missing");
      }
      if (next < 0 && segment.first() > durable.index() + 1) {
        throw new DamagedLogException(
            "the log in "
                + group
                + " begins with entry "
                + segment.first()
                + ", and the index ends with "
                + durable.index());
      }
      long end = endsAsNamed(segment, segments, required) ? segment.last() : Long.MAX_VALUE;
      var found = readable(segment.path(), file -> LogSegment.readUpTo(file, segment.first(), end));
      if (found.damagedAt() >= 0 || !segment.open()) {
        mend(segment, found, required);
      }
      if (segment.open() && found.entries() > 0 && !segment.equals(segments.getLast())) {
        throw new DamagedLogException(
            "the segment after " + segment.path() + " does not continue it");
      }
      last = found.entries() == 0 ? last : found.last();
      next = segment.first() + found.entries();
    }
    if (Math.max(last.index(), durable.index()) < acknowledged.index()) {
      throw new DamagedLogException(
          "the log in "
              + group
              + " ends with entry "
              + Math.max(last.index(), durable.index())
              + ", and entry "
              + acknowledged.index()
              + " was acknowledged");
    }
    checkTerm(group.resolve("current").resolve("raft-meta"), last);
    checkVoters(group.resolve("current").resolve("raft-meta.conf"));
    if (last.index() < durable.index()) {
      dropOvertaken(group.resolve("current"));
    }
  }

  /** The name may be damaged too, so it counts only if no required entry would be lost by it. */
  private static boolean endsAsNamed(SegmentFile segment, List<SegmentFile> all, long required) {
    return !segment.open()
        && (segment.last() >= required && segment.equals(all.getLast())
            || all.stream().anyMatch(other -> other.first() == segment.last() + 1));
  }

  /**
   * Syncs the files that {@link #check} has read. A process killed between a write and its fsync
   * leaves entries that a restart reads and builds on, so a power cut must not remove them
   * afterwards.
   *
   * @param folder may be absent
   */
  public static void force(Path folder) throws IOException {
    for (var segment : SegmentFile.in(folder)) {
      DurableFile.force(segment.path());
    }
    if (Files.isDirectory(folder)) {
      DurableFile.forceFolder(folder);
    }
  }

  /**
   * Refuses the log of a cluster's replica that has dropped its first entries and lost its file of
   * voters. Ratis would follow the present leader, and never vote for the next.
   */
  public static void requireVoters(Path folder) throws IOException {
    var voters = folder.resolve("raft-meta.conf");
    if (Files.notExists(voters)
        && last(folder).isPresent()
        && SegmentFile.in(folder).getFirst().first() > 0) {
      throw new DamagedLogException(voters + " is missing");
    }
  }

  /** Throws a {@link DamagedLogException} if a file in the folder has a bad inode. */
  public static void requireInodes(Path folder) throws IOException {
    var unreadable = BadInodes.in(folder);
    if (!unreadable.isEmpty()) {
      throw new DamagedLogException(unreadable.getFirst() + " cannot be opened");
    }
  }

  /** The last entry of a checked log, if it has one. */
  public static Optional<LogPosition> last(Path folder) throws IOException {
    for (var segment : SegmentFile.in(folder).reversed()) {
      var found = LogSegment.read(segment.path(), segment.first());
      if (found.entries() > 0) {
        return Optional.of(found.last());
      }
    }
    return Optional.empty();
  }

  /** The properties {@code term} and {@code votedFor} of a checked log. */
  public static Properties readVote(Path folder) throws IOException {
    var vote = new Properties();
    vote.load(new StringReader(Files.readString(folder.resolve("raft-meta"))));
    return vote;
  }

  /** Replaces the term and the vote of a closed log. */
  public static void writeVote(Path folder, long term, String votedFor) throws IOException {
    var vote = new Properties();
    vote.setProperty("term", Long.toString(term));
    vote.setProperty("votedFor", votedFor);
    var text = new ByteArrayOutputStream();
    vote.store(text, null);
    DurableFile.replace(folder.resolve("raft-meta"), text.toByteArray());
  }

  /** Replaces the voters of a closed log by those that an entry names. */
  public static void writeVoters(Path folder, LogEntryProto entry) throws IOException {
    DurableFile.replace(folder.resolve("raft-meta.conf"), entry.toByteArray());
  }

  /**
   * Deletes a log that ends before an installed snapshot, after a crash in between: Ratis would
   * continue after the log's last entry, and fail at the gap.
   */
  private static void dropOvertaken(Path folder) throws IOException {
    for (var segment : SegmentFile.in(folder).reversed()) {
      LOG.info("deleting {}, which ends before the installed snapshot", segment.path());
      Files.delete(segment.path());
    }
  }

  interface Reading<T> {
    T of(Path file) throws IOException;
  }

  /** An unreadable sector is damage, like a wrong checksum. */
  static <T> T readable(Path file, Reading<T> reading) throws IOException {
    try {
      return reading.of(file);
    } catch (IOException failed) {
      if (DiskErrors.isIoError(failed)) {
        throw new DamagedLogException(file + " cannot be read: " + Reason.of(failed));
      }
      throw failed;
    }
  }

  private static void mend(SegmentFile segment, LogSegment found, long acknowledged)
      throws IOException {
    var lastGood = segment.first() + found.entries() - 1;
    // The index 0 also stands for no entry at all, so a new log may have lost its very first write.
    if (segment.open() ? Math.max(0, lastGood) < acknowledged : lastGood != segment.last()) {
      throw new DamagedLogException(
          segment.path()
              + " is damaged at byte "
              + Math.max(0, found.damagedAt())
              + ", behind entry "
              + lastGood);
    }
    if (found.entries() == 0) {
      Files.delete(segment.path());
    } else if (found.damagedAt() >= 0) {
      if (!found.usedBefore()) {
        LOG.warn("{}: truncated an incomplete entry after entry {}", segment.path(), lastGood);
      }
      try (var file = FileChannel.open(segment.path(), StandardOpenOption.WRITE)) {
        file.truncate(found.damagedAt());
        file.force(true);
      }
    }
  }

  /** Checks the term, since a vote in a past term could elect two leaders. */
  private static void checkTerm(Path file, LogPosition last) throws IOException {
    if (Files.notExists(file)) {
      if (last.index() > 0) {
        throw new DamagedLogException(file + " is missing");
      }
      return;
    }
    var properties = new Properties();
    try {
      properties.load(new StringReader(readable(file, Files::readString)));
      if (Long.parseLong(properties.getProperty("term", "")) >= last.term()) {
        return;
      }
    } catch (IllegalArgumentException | CharacterCodingException unreadable) {
      // Reported below.
    }
    throw new DamagedLogException(file + " is damaged: it has no term, or one that has passed");
  }

  /** Checks the voters, since Ratis would start without any, and wait for a leader. */
  private static void checkVoters(Path file) throws IOException {
    if (Files.notExists(file)) {
      return;
    }
    try {
      if (LogEntryProto.parseFrom(LogFiles.<byte[]>readable(file, Files::readAllBytes))
          .hasConfigurationEntry()) {
        return;
      }
    } catch (InvalidProtocolBufferException unreadable) {
      // Reported below.
    }
    throw new DamagedLogException(file + " is damaged: it does not name the voters");
  }
}
