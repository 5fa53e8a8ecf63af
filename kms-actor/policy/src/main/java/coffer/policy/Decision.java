package coffer.policy;

/** The result of evaluating one policy, or all policies of a kind, for a request. */
public enum Decision {
  /** A statement allows the request and none denies it. */
  ALLOW,
  /** An explicit deny, which nothing overrides. */
  DENY,
  /** No statement applies: an implicit deny unless another policy allows the request. */
  NO_MATCH
}
