package coffer.node.cluster.join;

import coffer.kms.rootkey.GeneratedKeyFile;
import coffer.kms.rootkey.RootKey;
import coffer.node.config.ClusterSettings;
import coffer.node.config.StartException;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.tls.TlsException;
import coffer.stage.Reason;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The generated root key for a member that has lost its host folder, which a join token brings. */
@NullMarked
public final class ClusterKey {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterKey.class);

  private ClusterKey() {}

  /**
   * Only logs a failure, since the token of a node's first join often stays in its settings.
   * Blocks.
   */
  public static Optional<RootKey> fetch(ClusterSettings.Join join, PeerNetwork network) {
    try {
      var reply =
          JoinClient.join(network, join.host(), join.port(), join.clusterId(), join.tokenToJoin());
      try {
        return reply.rootKey().form() == RootKeyShare.Form.GENERATED
            ? GeneratedKeyFile.decoded(reply.rootKey().key())
            : Optional.empty();
      } finally {
        reply.clear();
      }
    } catch (StartException | TlsException failed) {
      LOG.error("cannot get the root key from the cluster: {}", Reason.of(failed));
      return Optional.empty();
    }
  }
}
