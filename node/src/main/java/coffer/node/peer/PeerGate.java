package coffer.node.peer;

import java.util.function.Predicate;

/**
 * The rule by which every port between nodes accepts or refuses a node, in both directions. It is
 * asked for each call or TLS record, so it holds on open connections too. Never blocks.
 *
 * @param fenced whether the node with an id is shut out for good
 * @param excluded whether it is not a member: it was removed, or has yet to announce itself
 */
public record PeerGate(Predicate<String> fenced, Predicate<String> excluded) {
  /** Accepts every node with a certificate of the cluster. */
  public static final PeerGate OPEN = new PeerGate(_ -> false, _ -> false);

  /**
   * The text of a refusal. Its status is 503, so that a member tries again when it has called a
   * node that does not know it yet.
   */
  public static final String NOT_A_MEMBER = "the calling node is not a member of the cluster";

  public boolean admits(String nodeId) {
    return !fenced.test(nodeId) && !excluded.test(nodeId);
  }

  boolean admitsCallFrom(String nodeId, String path) {
    return Traffic.BEFORE_JOINING.contains(path) ? !fenced.test(nodeId) : admits(nodeId);
  }

  /** A greeting may go to a node that seems excluded, since its answer can correct that. */
  boolean admitsCallTo(String nodeId, String path) {
    return path.equals(Traffic.GREET) ? !fenced.test(nodeId) : admits(nodeId);
  }
}
