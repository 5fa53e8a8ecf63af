package coffer.node.peer;

import coffer.node.peer.PeerPath.Access;
import java.util.function.Predicate;

/**
 * The rule by which every port between nodes accepts or refuses a node, in both directions. It is
 * asked for each call or TLS record, so it holds on open connections too. Never blocks.
 *
 * @param fenced whether the node with an id is shut out for good
 * @param excluded whether it is not a member: it was removed, or has yet to announce itself
 * @param outdated whether it is not known to run a release that may take part
 */
public record PeerGate(
    Predicate<String> fenced, Predicate<String> excluded, Predicate<String> outdated) {
  /** Accepts every node with a certificate of the cluster. */
  public static final PeerGate OPEN = new PeerGate(_ -> false, _ -> false, _ -> false);

  public boolean admits(String nodeId) {
    return !fenced.test(nodeId) && !excluded.test(nodeId) && !outdated.test(nodeId);
  }

  boolean admitsCallFrom(String nodeId, String target) {
    var access = access(target);
    return admits(nodeId, access, access == Access.JOINING || access == Access.ANY_RELEASE);
  }

  /** A greeting may go to a node that seems excluded, since its answer can correct that. */
  boolean admitsCallTo(String nodeId, String target) {
    return admits(nodeId, access(target), target.equals(PeerPath.GREET.text()));
  }

  private static Access access(String target) {
    return PeerPath.of(target).map(PeerPath::access).orElse(Access.MEMBERS);
  }

  private boolean admits(String nodeId, Access access, boolean evenIfExcluded) {
    return !fenced.test(nodeId)
        && (evenIfExcluded || !excluded.test(nodeId))
        && (access == Access.ANY_RELEASE || !outdated.test(nodeId));
  }
}
