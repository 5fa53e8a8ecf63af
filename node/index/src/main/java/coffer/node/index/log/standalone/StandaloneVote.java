package coffer.node.index.log.standalone;

import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.file.LogFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * The term and the voters of a standalone node's log: the files {@code raft-meta} and {@code
 * raft-meta.conf} in the format of Ratis ({@link LogFiles}). Without peers there are no elections,
 * and the term never changes.
 */
final class StandaloneVote {
  private static final long FIRST_TERM = 1;

  private StandaloneVote() {}

  /**
   * Creates both files.
   *
   * @return the log's first entry, which names the only voter
   */
  static LogEntryProto form(Path folder, RaftPeerId self) throws IOException {
    var peer = RaftPeer.newBuilder().setId(self).build();
    var first =
        LogEntryProto.newBuilder()
            .setTerm(FIRST_TERM)
            .setIndex(0)
            .setConfigurationEntry(
                RaftConfigurationProto.newBuilder().addPeers(peer.getRaftPeerProto()))
            .build();
    LogFiles.writeVoters(folder, first);
    LogFiles.writeVote(folder, FIRST_TERM, self.toString());
    return first;
  }

  /**
   * The current term of the log.
   *
   * @throws DamagedLogException when there are other voters, which may have acknowledged more
   */
  static long term(Path folder, RaftPeerId self) throws IOException {
    var voters = folder.resolve("raft-meta.conf");
    if (Files.exists(voters)) {
      var known = LogEntryProto.parseFrom(Files.readAllBytes(voters)).getConfigurationEntry();
      if (known.getPeersList().stream()
          .anyMatch(peer -> !RaftPeerId.valueOf(peer.getId()).equals(self))) {
        throw new DamagedLogException(voters + " names other voters than this node");
      }
    }
    var file = folder.resolve("raft-meta");
    if (Files.notExists(file)) {
      throw new DamagedLogException(file + " is missing");
    }
    var vote = LogFiles.readVote(folder);
    return Math.max(FIRST_TERM, Long.parseLong(vote.getProperty("term")));
  }
}
