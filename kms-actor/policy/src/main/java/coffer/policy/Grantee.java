package coffer.policy;

/**
 * How a statement, grant or ACL names the caller, from the most remote to the closest. The closer
 * it is, the fewer of the caller's own policies have to agree.
 */
public enum Grantee {
  NONE,
  /** By its account, which leaves the decision to the caller's own policies. */
  ACCOUNT,
  /**
   * By the role of its session, or by the user who made its federated session. This takes the place
   * of an identity policy; permissions boundary and session policies still have to allow.
   */
  ISSUER,
  /** By the ARN of the user or of the very session, or by {@code "*"}. */
  CALLER;

  /** The closer of the two. */
  public Grantee or(Grantee other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
