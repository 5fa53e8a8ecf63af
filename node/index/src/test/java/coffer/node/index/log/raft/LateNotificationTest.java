package coffer.node.index.log.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.fixture.FreePorts;
import coffer.node.index.log.LogDisk;
import coffer.node.index.log.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LateNotificationTest {
  private static final RaftGroupId GROUP = RaftFolder.groupId("g");

  @Test
  void replicaKeepsTheVotersOfTheLaterLeader(@TempDir Path folder) throws Exception {
    var newcomer = TestCluster.newcomer(folder);
    try (var logs = newcomer.logs()) {
      var server = LogDisk.under(logs).server();
      var addresses = new PeerAddresses(newcomer.transport());
      var replica = new GatedServer(Map.of("g", newcomer.group()), addresses).around(server);
      replica.installSnapshot(notification(server, "later", 10, 245));
      var reply = replica.installSnapshot(notification(server, "deposed", 9, 230));

      assertEquals(InstallSnapshotResult.NOT_LEADER, reply.getResult());
      var voters = server.getDivision(GROUP).getRaftConf().getCurrentPeers();
      assertEquals(List.of("later"), voters.stream().map(one -> one.getId().toString()).toList());
    }
  }

  @Test
  void replicaKeepsTheLaterVotersOfOneLeader(@TempDir Path folder) throws Exception {
    var newcomer = TestCluster.newcomer(folder);
    try (var logs = newcomer.logs()) {
      var server = LogDisk.under(logs).server();
      var addresses = new PeerAddresses(newcomer.transport());
      var replica = new GatedServer(Map.of("g", newcomer.group()), addresses).around(server);
      replica.installSnapshot(notification(server, "first", 10, 245));
      replica.installSnapshot(notification(server, "first", 10, 230));
      assertEquals(245, server.getDivision(GROUP).getRaftConf().getLogEntryIndex());

      // The change was never committed, and the next leader does not have it.
      replica.installSnapshot(notification(server, "next", 11, 240));
      assertEquals(240, server.getDivision(GROUP).getRaftConf().getLogEntryIndex());
    }
  }

  /** A notification in which its leader is the only voter. */
  private static InstallSnapshotRequestProto notification(
      RaftServer to, String leader, long term, long index) throws IOException {
    var id = ByteString.copyFromUtf8(leader);
    var voter =
        RaftPeerProto.newBuilder()
            .setId(id)
            .setAddress("127.0.0.1:" + FreePorts.one())
            .setStartupRole(RaftPeerRole.FOLLOWER);
    return InstallSnapshotRequestProto.newBuilder()
        .setServerRequest(
            RaftRpcRequestProto.newBuilder()
                .setRequestorId(id)
                .setReplyId(to.getId().toByteString())
                .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(GROUP.toByteString())))
        .setLeaderTerm(term)
        .setNotification(
            InstallSnapshotRequestProto.NotificationProto.newBuilder()
                .setFirstAvailableTermIndex(TermIndex.valueOf(term, index).toProto()))
        .setLastRaftConfigurationLogEntryProto(
            LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder().addPeers(voter)))
        .build();
  }

  /** The leader of term 9 lists the members of entry 230. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a new replica, 0, , , true",
    "a replica with earlier members, 9, 4, 100, true",
    "a replica with the same members, 9, 9, 230, true",
    "a replica with a change that an earlier leader never committed, 9, 8, 240, true",
    "a replica that this leader has since given other members, 9, 9, 240, false",
    "a replica that follows a later leader, 10, 10, 245, false",
    "a replica in a later term whose log no longer has its members, 10, , , false"
  })
  void membersAreAdoptedOnlyIfTheyAreNotOutdated(
      String replica, long term, Long changeTerm, Long changeIndex, boolean adopted) {
    var request =
        InstallSnapshotRequestProto.newBuilder()
            .setLeaderTerm(9)
            .setLastRaftConfigurationLogEntryProto(
                LogEntryProto.newBuilder().setTerm(9).setIndex(230))
            .build();
    var change = Optional.ofNullable(changeTerm).map(its -> TermIndex.valueOf(its, changeIndex));
    var passed = LateNotification.withoutOldMembers(request, term, change);
    assertEquals(adopted, passed.hasLastRaftConfigurationLogEntryProto(), replica);
    assertEquals(9, passed.getLeaderTerm());
  }
}
