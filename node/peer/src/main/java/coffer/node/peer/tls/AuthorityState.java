package coffer.node.peer.tls;

import org.jspecify.annotations.Nullable;

/**
 * The authorities that one node trusts.
 *
 * @param signing the one that issues the node's certificates
 * @param other its successor or predecessor during a rotation, and null otherwise
 */
public record AuthorityState(AuthorityInfo signing, @Nullable AuthorityInfo other) {
  /** How far a rotation has come on a node. The last phase leads back to the first. */
  public enum Phase {
    /** The node trusts one authority. */
    STABLE,
    /** It also trusts the new authority, and still shows certificates of the old one. */
    PREPARED,
    /** It shows certificates of the new authority, and still trusts the old one. */
    SWITCHED
  }

  public Phase phase() {
    if (other == null) {
      return Phase.STABLE;
    }
    return newest().equals(signing) ? Phase.SWITCHED : Phase.PREPARED;
  }

  /** The authority that remains when the rotation is finished. */
  public AuthorityInfo newest() {
    return other != null && other.generation() > signing.generation() ? other : signing;
  }
}
