package coffer.node.start;

import coffer.kms.rootkey.RootKeyException;
import coffer.node.cluster.join.ClusterAccess;
import coffer.node.cluster.recover.Fence;
import coffer.node.cluster.recover.KeyErasure;
import coffer.node.cluster.recover.KeyWitness;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.folder.host.HostSecrets;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.tls.TlsException;
import coffer.stage.Reason;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last step of a start that was refused: a fenced node erases its secrets, if it may. */
@NullMarked
final class FencedFolder {
  private static final Logger LOG = LoggerFactory.getLogger(FencedFolder.class);

  private FencedFolder() {}

  /** Blocks, and only logs a failure, since the start has one of its own. */
  static void eraseSecrets(NodeConfiguration settings, PeerNetwork network) {
    try {
      if (new Fence(DataFolder.openUnlocked(settings.data())).refusal().isEmpty()) {
        return;
      }
      try (var folder = DataFolder.open(settings.data(), settings.zone());
          var access = ClusterAccess.open(settings, folder, network)) {
        var secrets = new HostSecrets(settings, folder);
        var key = access.rootKey();
        var erasure =
            new KeyErasure(
                folder.path(), settings.rootKey(), key.fingerprint(), () -> secrets.eraseAll(key));
        KeyWitness.eraseIfConfirmed(
            erasure, folder.nodeId(), new Fence(folder), folder.peers(), access.calls());
      }
    } catch (RootKeyException erasedBefore) {
      LOG.debug("this fenced node cannot open a root key: {}", Reason.of(erasedBefore));
    } catch (StartException | TlsException failed) {
      LOG.warn("cannot check whether this node must erase its root key: {}", Reason.of(failed));
    }
  }
}
