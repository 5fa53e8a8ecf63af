package coffer.node.cluster.join;

import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.peer.HttpPeerCalls;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import java.time.Clock;

/** The calls of a command to the nodes of a cluster, in the name of a data folder's node. */
public record ClusterAccess(RootKey rootKey, ClusterAuthority authority, HttpPeerCalls calls)
    implements AutoCloseable {

  /**
   * @param folder of a node on this machine, running or not
   */
  public static ClusterAccess open(
      NodeConfiguration settings, DataFolder folder, PeerNetwork network) {
    var rootKey = RootKeys.open(settings.rootKey(), folder.path());
    try {
      var authority =
          ClusterAuthority.open(DataFolder.tls(folder.path()), rootKey, Clock.systemUTC());
      var name = new NodeName(folder.clusterId(), settings.zone(), folder.nodeId());
      var hosts = folder.place().map(DataFolder.Place::host).stream().toList();
      return new ClusterAccess(
          rootKey, authority, new HttpPeerCalls(network, new NodeTls(authority, name, hosts)));
    } catch (RuntimeException failed) {
      rootKey.close();
      throw failed;
    }
  }

  @Override
  public void close() {
    calls.close();
    rootKey.close();
  }
}
