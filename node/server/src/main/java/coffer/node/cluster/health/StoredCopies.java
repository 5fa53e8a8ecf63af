package coffer.node.cluster.health;

import coffer.node.cluster.census.ClusterCopies;
import coffer.node.cluster.census.NodeCopies;
import coffer.node.cluster.census.OwnCopies;
import coffer.node.cluster.census.OwnShare;
import coffer.node.cluster.census.ReadFindings;
import coffer.node.index.IndexNode;
import coffer.node.peer.PeerCalls;
import coffer.node.storage.SuspectChunks;
import coffer.node.storage.drive.Drives;
import coffer.node.storage.repair.LocalCopies;

/**
 * The way in which a node asks for the copies of a blob, and what its reads have found about them.
 * Reads and the {@link NodeHealth} share it.
 */
public final class StoredCopies {
  private final LocalCopies local;
  private final NodeCopies nodes;
  private final ReadFindings reads;

  private StoredCopies(IndexNode index, LocalCopies local, NodeCopies nodes) {
    this.local = local;
    this.nodes = nodes;
    reads = new ReadFindings(local, nodes, index.view());
  }

  public static StoredCopies ofStandalone(IndexNode index, Drives drives, LocalCopies local) {
    return new StoredCopies(index, local, new OwnCopies(drives, local, new OwnShare(index)));
  }

  public static StoredCopies ofMember(
      IndexNode index, Drives drives, LocalCopies local, PeerCalls calls) {
    var own = new OwnCopies(drives, local, new OwnShare(index));
    return new StoredCopies(index, local, new ClusterCopies(own, index.view(), calls));
  }

  /** The memory of the chunks that reads have found damaged. */
  public SuspectChunks suspects() {
    return reads;
  }

  LocalCopies local() {
    return local;
  }

  NodeCopies nodes() {
    return nodes;
  }

  ReadFindings reads() {
    return reads;
  }
}
