package coffer.node.start;

import coffer.kms.rootkey.RootKey;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.peer.HttpPeerCalls;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import java.time.Clock;
import java.util.List;

/**
 * A trial of the settings and peers that a start uses only after it has upgraded its data folder,
 * so that the earlier release can still open the folder after a mistake in them.
 */
final class UpgradeTrial {
  private static final int CLUSTER_PORTS = 3;

  private UpgradeTrial() {}

  /**
   * @param isMember whether the node will open the ports of a cluster
   * @throws coffer.node.config.StartException as the start would
   */
  static void run(
      NodeConfiguration settings,
      DataFolder folder,
      RootKey rootKey,
      boolean isMember,
      Clock clock) {
    JoinTrial.tryClientSettings(settings, folder, clock);
    if (isMember) {
      var first = PeerEndpoint.address(settings, folder.place());
      for (int port = 0; port < CLUSTER_PORTS; port++) {
        JoinTrial.requireFree(first.getHostString(), first.getPort() + port);
      }
      var name = new NodeName(folder.clusterId(), settings.zone(), folder.nodeId());
      var others =
          folder.peers().stream().filter(node -> !node.nodeId().equals(name.node())).toList();
      if (!others.isEmpty()) {
        var authority = ClusterAuthority.open(DataFolder.tls(folder.path()), rootKey, clock);
        try (var calls =
            new HttpPeerCalls(new NodeTls(authority, name, List.of(first.getHostString())))) {
          PeerReleases.requireSupported(others, calls);
        }
      }
    }
  }
}
