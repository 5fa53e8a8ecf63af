package coffer.node.index.log.raft;

import coffer.durable.DurableFile;
import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogMembers;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.file.LogFiles;
import coffer.node.index.log.file.SegmentWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroupId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The change of a group's members without the consent of its voters, for a group that has lost its
 * quorum for good. Ratis has no such operation, so the entry is appended while the log is closed.
 * The new voter then commits all that its log has, as after {@code etcd --force-new-cluster}.
 */
public final class ForcedQuorum {
  private static final Logger LOG = LoggerFactory.getLogger(ForcedQuorum.class);

  private ForcedQuorum() {}

  /**
   * Stores the change for the next start of the {@link RatisServer} in a folder. The old voters
   * must be fenced by then.
   *
   * @param term later than that of every replica
   */
  public static void request(Path directory, String group, long term, LogMembers members)
      throws IOException {
    var configuration = RaftConfigurationProto.newBuilder();
    for (var voter : members.voters()) {
      configuration.addPeers(RatisPeers.of(voter, RaftPeerRole.FOLLOWER, 0).getRaftPeerProto());
    }
    for (var listener : members.listeners()) {
      configuration.addListeners(
          RatisPeers.of(listener, RaftPeerRole.LISTENER, 0).getRaftPeerProto());
    }
    var entry = LogEntryProto.newBuilder().setTerm(term).setConfigurationEntry(configuration);
    DurableFile.replace(file(directory, RaftFolder.groupId(group)), entry.build().toByteArray());
  }

  private static Path file(Path directory, RaftGroupId group) {
    return directory.resolve(group.getUuid() + ".forced");
  }

  /**
   * Carries out a stored change on a checked log; after a crash it is repeated.
   *
   * @param durable the last entry that the state machine holds without the log
   */
  static void applyIfRequested(RaftFolder folder, String name, LogPosition durable)
      throws IOException {
    var group = RaftFolder.groupId(name);
    var request = file(folder.directory(), group);
    if (!Files.exists(request)) {
      return;
    }
    var requested = LogEntryProto.parseFrom(Files.readAllBytes(request));
    var files = folder.log(group);
    var last = LogFiles.last(files).or(() -> Optional.of(durable).filter(at -> at.index() > 0));
    if (!requested.hasConfigurationEntry()
        || last.filter(at -> at.term() > requested.getTerm()).isPresent()) {
      throw new DamagedLogException(request + " is damaged, or older than the log");
    }
    var entry = requested.toBuilder().setIndex(last.map(at -> at.index() + 1).orElse(0L)).build();
    DurableFile.createFolders(files);
    LogFiles.writeVote(files, entry.getTerm(), folder.peer().toString());
    try (var writer = new SegmentWriter(files, entry.getIndex())) {
      writer.append(entry);
    }
    LogFiles.writeVoters(files, entry);
    folder.setFormed(group);
    Files.delete(request);
    DurableFile.forceFolder(folder.directory());
    LOG.warn("forced a new quorum of {} at entry {}", name, entry.getIndex());
  }
}
