package coffer.node.start;

import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import java.time.Clock;

/**
 * A trial of the settings that a start uses only after it has upgraded its data folder, so that the
 * earlier release can still open the folder after a mistake in them.
 */
final class UpgradeTrial {
  private static final int CLUSTER_PORTS = 3;

  private UpgradeTrial() {}

  /**
   * @param isMember whether the node will open the ports of a cluster
   * @throws coffer.node.config.StartException as the start would
   */
  static void run(NodeConfiguration settings, DataFolder folder, boolean isMember, Clock clock) {
    JoinTrial.tryClientSettings(settings, folder, clock);
    if (isMember) {
      var first = PeerEndpoint.address(settings, folder.place());
      for (int port = 0; port < CLUSTER_PORTS; port++) {
        JoinTrial.requireFree(first.getHostString(), first.getPort() + port);
      }
    }
  }
}
