package coffer.node.cluster.join;

import coffer.node.config.ClusterSettings;
import coffer.node.config.StartException;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.TlsException;
import coffer.stage.Reason;
import java.time.Clock;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The return of a member that was left out of a rotation of the certificate authority. The cluster
 * cannot tell its folder from a stolen one, so it needs a new join token. It keeps its data.
 */
public final class MissedRotation {
  private static final Logger LOG = LoggerFactory.getLogger(MissedRotation.class);

  private MissedRotation() {}

  /**
   * Fetches the authority that the token names, unless this node signs with it. A failure stops no
   * start, since the token of a node's first join often stays in its settings. Blocks.
   */
  public static void catchUp(
      ClusterAuthority authority, ClusterSettings.Join join, PeerNetwork network, Clock clock) {
    if (join.token().isEmpty()) {
      return;
    }
    try {
      var token = JoinToken.parse(join.tokenToJoin().strip());
      if (Arrays.equals(token.authority(), JoinToken.hash(authority.certificate()))) {
        return;
      }
      if (JoinToken.expirySeconds(token.proof()) <= clock.instant().getEpochSecond()) {
        LOG.info(
            "this node keeps its certificate authority: the join token names another, but has"
                + " expired");
        return;
      }
      var reply =
          JoinClient.join(network, join.host(), join.port(), join.clusterId(), join.tokenToJoin());
      try {
        authority.catchUp(reply.authority(), reply.authorityKey());
      } finally {
        reply.clear();
      }
    } catch (StartException | TlsException failed) {
      LOG.warn(
          "this node keeps its certificate authority, and does not use the join token: {}",
          Reason.of(failed));
    }
  }
}
