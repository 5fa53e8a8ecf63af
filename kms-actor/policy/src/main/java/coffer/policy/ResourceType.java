package coffer.policy;

/** A type of resource that actions apply to, such as buckets or keys. */
@FunctionalInterface
public interface ResourceType {
  /**
   * Whether the {@code Resource} of a policy can match a resource of this type.
   *
   * @param pattern {@code *} or an ARN, with wildcards
   */
  boolean mayBeNamedBy(String pattern);

  /**
   * Resources whose ARNs have a common form.
   *
   * @param form an ARN with wildcards, for example {@code arn:aws:kms:*:*:key/*}
   */
  static ResourceType of(String form) {
    return pattern -> Wildcard.overlap(pattern, form);
  }

  /** The account as a whole, matched only by patterns that cover exactly this resource. */
  static ResourceType ofAccount(String resource) {
    return pattern -> Wildcard.matches(pattern, resource);
  }

  /** A type that covers the resources of both. */
  default ResourceType or(ResourceType other) {
    return pattern -> mayBeNamedBy(pattern) || other.mayBeNamedBy(pattern);
  }
}
