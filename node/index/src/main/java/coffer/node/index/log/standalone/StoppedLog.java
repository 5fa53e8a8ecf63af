package coffer.node.index.log.standalone;

import coffer.durable.DurableFile;
import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.file.LogFiles;
import coffer.node.index.log.file.LogWatermark;
import coffer.node.index.log.file.SegmentWriter;
import coffer.node.index.log.raft.RaftFolder;
import coffer.node.index.log.raft.SegmentEntries;
import coffer.node.runtime.BadInodes;
import coffer.node.runtime.DiskErrors;
import coffer.node.runtime.mark.TwoSlotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * The log of one group of a stopped node, for its recovery. All methods block.
 *
 * @param raft the folder of all logs
 */
public record StoppedLog(Path raft, String group) {
  private RaftFolder folder() {
    return new RaftFolder(raft);
  }

  private RaftGroupId id() {
    return RaftFolder.groupId(group);
  }

  private Path segments() {
    return folder().log(id());
  }

  public boolean exists() {
    return Files.isDirectory(segments().resolveSibling(""));
  }

  public SegmentEntries entries() {
    return new SegmentEntries(segments());
  }

  /** Whether the log names more than one member. It does not if its list of them is lost. */
  public boolean hasOtherMembers() throws IOException {
    try {
      var stored = Files.readAllBytes(segments().resolve("raft-meta.conf"));
      var members = LogEntryProto.parseFrom(stored).getConfigurationEntry();
      return Stream.of(
                  members.getPeersList(), members.getOldPeersList(), members.getListenersList())
              .flatMap(List::stream)
              .map(RaftPeerProto::getId)
              .distinct()
              .count()
          > 1;
    } catch (NoSuchFileException | InvalidProtocolBufferException lost) {
      return false;
    } catch (IOException failed) {
      if (DiskErrors.isIoError(failed)) {
        return false;
      }
      throw failed;
    }
  }

  /** The last entry that is known to be acknowledged; empty if the watermark is lost. */
  public Optional<LogPosition> acknowledged() throws IOException {
    if (Files.notExists(folder().mark(id()))) {
      return Optional.empty();
    }
    try (var mark = TwoSlotFile.open(folder().mark(id()), 2)) {
      return mark.found()
          ? Optional.of(new LogPosition(mark.number(0), mark.number(1)))
          : Optional.empty();
    } catch (IOException failed) {
      if (DiskErrors.isIoError(failed)) {
        return Optional.empty();
      }
      throw failed;
    }
  }

  /**
   * Checks the log as a start does.
   *
   * @param flushed the last entry that the rows have
   * @throws DamagedLogException when the node would refuse it
   */
  public void verify(LogPosition flushed) throws IOException {
    verifyFiles(flushed);
    StandaloneVote.term(segments(), folder().peer());
  }

  /** As {@link #verify}, whichever voters the log names. */
  public void verifyFiles(LogPosition flushed) throws IOException {
    // Without the watermark, the check would cut off damage as if a crash had left it.
    var mark =
        acknowledged()
            .orElseThrow(
                () -> new DamagedLogException(folder().mark(id()) + " is damaged or missing"));
    if (!folder().formed(id())) {
      throw new DamagedLogException(raft + " has no file " + id().getUuid() + ".formed");
    }
    LogFiles.check(segments().resolveSibling(""), flushed, mark);
    LogFiles.requireVoters(segments());
  }

  /**
   * Replaces all files by a log that ends at this position, which the rows must have durably. It
   * can be repeated after a crash.
   */
  public void restartAt(LogPosition end) throws IOException {
    var peer = folder().peer();
    BadInodes.deleteOrSetAside(folder().kept(id()));
    BadInodes.deleteOrSetAside(segments());
    DurableFile.createFolders(segments());
    var voters = StandaloneVote.form(segments(), peer);
    long term = Math.max(voters.getTerm(), end.term());
    LogFiles.writeVote(segments(), term, peer.toString());
    try (var writer = new SegmentWriter(segments(), end.index())) {
      writer.append(voters.toBuilder().setTerm(term).setIndex(end.index()).build());
    }
    Files.deleteIfExists(folder().mark(id()));
    try (var mark = LogWatermark.open(folder().mark(id()))) {
      mark.acknowledged(end);
    }
    folder().setFormed(id());
    DurableFile.forceFolder(raft);
  }
}
