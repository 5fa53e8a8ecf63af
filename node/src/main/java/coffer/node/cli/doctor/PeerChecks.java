package coffer.node.cli.doctor;

import coffer.node.peer.Member;
import coffer.node.peer.tls.NodeTrust;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;

/** The checks whether the other nodes of the cluster answer, and are those that they should be. */
final class PeerChecks {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private PeerChecks() {}

  /**
   * @param self the id of this node
   * @param authority of the cluster
   */
  static List<Finding> of(
      List<Member> members, String self, String cluster, X509Certificate authority) {
    return of(members, self, new PeerHandshake(new NodeTrust(authority, cluster), TIMEOUT));
  }

  static List<Finding> of(List<Member> members, String self, PeerHandshake handshake) {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var checks =
          members.stream()
              .filter(member -> !member.nodeId().equals(self))
              .map(member -> CompletableFuture.supplyAsync(() -> check(member, handshake), threads))
              .toList();
      return checks.stream().map(CompletableFuture::join).toList();
    }
  }

  private static Finding check(Member member, PeerHandshake handshake) {
    var subject = "node " + member.nodeId() + " in " + member.zone();
    for (int port : List.of(member.port(), member.raftPort(), member.arteryPort())) {
      Optional<String> refused = handshake.refusal(member, port);
      if (refused.isPresent()) {
        return Finding.warning(subject, member.host() + ":" + port + " " + refused.get());
      }
    }
    return Finding.ok(subject, "answers at " + member.host() + ":" + member.port());
  }
}
