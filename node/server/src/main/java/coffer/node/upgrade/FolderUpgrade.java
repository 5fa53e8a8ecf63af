package coffer.node.upgrade;

import coffer.kms.rootkey.RootKey;
import coffer.node.config.DataFolder;
import coffer.node.peer.HttpPeerCalls;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/**
 * Raises the version of a data folder that an earlier release has served last, which that release
 * then refuses. What can still stop the start is tried first, so that the operator can go back
 * after a mistake.
 *
 * @param clusterAddress where the node will listen for other nodes; empty for a standalone node
 */
public record FolderUpgrade(
    DataFolder folder,
    RootKey rootKey,
    String zone,
    Optional<InetSocketAddress> clusterAddress,
    PeerNetwork network,
    Clock clock) {

  /**
   * Does nothing in a folder of this release. Blocks.
   *
   * @param settingsTrial tries the settings that the start uses only later
   * @throws coffer.node.config.StartException if a setting is wrong or another node is too old; the
   *     earlier release can then still open the folder
   */
  public void run(Runnable settingsTrial) {
    folder.closeToEarlierReleases(
        () -> {
          settingsTrial.run();
          clusterAddress.ifPresent(address -> requireSupportedPeers(address.getHostString()));
        });
  }

  private void requireSupportedPeers(String host) {
    var name = new NodeName(folder.clusterId(), zone, folder.nodeId());
    var others =
        folder.peers().stream().filter(node -> !node.nodeId().equals(name.node())).toList();
    if (!others.isEmpty()) {
      var authority = ClusterAuthority.open(DataFolder.tls(folder.path()), rootKey, clock);
      try (var calls = new HttpPeerCalls(network, new NodeTls(authority, name, List.of(host)))) {
        PeerReleases.requireSupported(
            others,
            calls,
            "Finish an upgrade of the cluster to 0.5.0 first, or stop all its nodes before you"
                + " start any with this release");
      }
    }
  }
}
