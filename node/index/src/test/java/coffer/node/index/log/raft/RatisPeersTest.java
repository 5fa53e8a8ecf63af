package coffer.node.index.log.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.index.log.LogPeer;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of addresses in the format of Ratis. */
final class RatisPeersTest {
  @ParameterizedTest
  @CsvSource({"one.example, 7001, one.example:7001", "fd00::1, 7001, [fd00::1]:7001", "'', 0, ''"})
  void addressRoundTrips(String host, int port, String address) {
    var peer = new LogPeer("peer-1", host, port);
    var known = RatisPeers.of(peer, RaftPeerRole.FOLLOWER, 0);

    assertEquals(address, known.getAddress());
    assertEquals(List.of(peer), RatisPeers.logPeers(List.of(known)));
  }
}
