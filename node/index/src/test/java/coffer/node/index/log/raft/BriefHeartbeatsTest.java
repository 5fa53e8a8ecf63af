package coffer.node.index.log.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;

class BriefHeartbeatsTest {
  private static final int REPLICAS = 100;
  private static final int VOTERS = 5;

  private final BriefHeartbeats heartbeats =
      new BriefHeartbeats(peer -> Integer.parseInt(peer.toString()) < VOTERS);

  private static AppendEntriesRequestProto heartbeat(long indexOfLastReplica) {
    var request = AppendEntriesRequestProto.newBuilder();
    for (int replica = 0; replica < REPLICAS; replica++) {
      var id = RaftPeerId.valueOf(Integer.toString(replica)).toByteString();
      request.addCommitInfos(
          CommitInfoProto.newBuilder()
              .setServer(RaftPeerProto.newBuilder().setId(id))
              .setCommitIndex(replica == REPLICAS - 1 ? indexOfLastReplica : 7));
    }
    return request.build();
  }

  @Test
  void idleGroupListsTheVotersAndEachListenerInTurn() {
    var full = heartbeats.shorten(heartbeat(7)).getCommitInfosList();
    var repeated = new HashSet<CommitInfoProto>();
    for (int beat = 0; beat < REPLICAS; beat++) {
      var brief = heartbeats.shorten(heartbeat(7)).getCommitInfosList();
      assertTrue(brief.size() <= VOTERS + 1);
      assertTrue(brief.containsAll(full.subList(0, VOTERS)));
      repeated.addAll(brief);
    }
    assertEquals(REPLICAS, repeated.size());
  }

  @Test
  void everyChangeIsSentInFull() {
    assertEquals(heartbeat(6), heartbeats.shorten(heartbeat(6)));
    assertEquals(heartbeat(7), heartbeats.shorten(heartbeat(7)));
  }
}
