package coffer.node.peer;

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

  /**
   * The text of a refusal. Its status is 503, so that a member tries again when it has called a
   * node that does not know it yet.
   */
  public static final String NOT_A_MEMBER = "the calling node is not a member of the cluster";

  /** As {@link #NOT_A_MEMBER}: the called node may not have asked an upgraded caller yet. */
  static final String OUTDATED =
      "the calling node runs a release that is too old for this cluster: upgrade it";

  public boolean admits(String nodeId) {
    return !fenced.test(nodeId) && !excluded.test(nodeId) && !outdated.test(nodeId);
  }

  boolean admitsCallFrom(String nodeId, String path) {
    return admits(nodeId, path, Traffic.BEFORE_JOINING.contains(path));
  }

  /** A greeting may go to a node that seems excluded, since its answer can correct that. */
  boolean admitsCallTo(String nodeId, String path) {
    return admits(nodeId, path, path.equals(Traffic.GREET));
  }

  private boolean admits(String nodeId, String path, boolean openToStrangers) {
    return !fenced.test(nodeId)
        && (openToStrangers || !excluded.test(nodeId))
        && (!outdated.test(nodeId) || Traffic.OF_ANY_RELEASE.contains(path));
  }
}
