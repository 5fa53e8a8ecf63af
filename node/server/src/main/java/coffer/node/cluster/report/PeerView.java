package coffer.node.cluster.report;

import coffer.node.peer.Member;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link NodeReport} that only a node of a cluster has.
 *
 * @param faults the links from this node that did not work when it last tried them
 * @param stopping whether it is draining its clients before it stops
 * @param settings absent while it starts
 */
public record PeerView(
    List<LinkFault> faults, boolean stopping, @Nullable SettingDigests settings) {
  /** The ports that a quorum or a write needs. Requests do without that of the actor cluster. */
  public enum Port {
    CALLS,
    RAFT;

    public int of(Member node) {
      return switch (this) {
        case CALLS -> node.port();
        case RAFT -> node.raftPort();
      };
    }
  }

  /** The connections from the reporting node to one port of another node. */
  public record Link(String nodeId, Port port) {}

  /**
   * @param lasting whether the link has failed for seconds although the other node was running
   */
  public record LinkFault(Link link, boolean lasting) {}

  public PeerView {
    faults = List.copyOf(faults);
  }
}
