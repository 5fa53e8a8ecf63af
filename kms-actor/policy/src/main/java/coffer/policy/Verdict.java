package coffer.policy;

import java.util.Optional;

/** The result of evaluating all policies that apply to a request. */
public sealed interface Verdict {
  /** The request may proceed. */
  record Allowed() implements Verdict {}

  /**
   * The request is refused.
   *
   * @param policy the kind of policy that denies it, or that would have had to allow it
   * @param explicit whether a Deny statement applies, or may apply
   * @param tooCostly whether the policies took too many {@link Steps}
   */
  record Denied(AccessRequest request, PolicyType policy, boolean explicit, boolean tooCostly)
      implements Verdict {
    public Denied(AccessRequest request, PolicyType policy, boolean explicit) {
      this(request, policy, explicit, false);
    }

    /** For example {@code with an explicit deny in a permissions boundary}. */
    public String reason() {
      if (tooCostly) {
        return "because its policies take too much work to evaluate for this request";
      }
      return explicit ? policy.explicitDeny() : policy.implicitDeny(request.action());
    }

    /** AWS's sentence: who was denied which action on which resource, and why. */
    public String message() {
      return "User: %s is not authorized to perform: %s on resource: %s %s"
          .formatted(request.principal().arn(), request.action(), request.resource(), reason());
    }
  }

  default boolean allowed() {
    return this instanceof Allowed;
  }

  /** Empty if the request is allowed. */
  default Optional<Denied> denial() {
    return this instanceof Denied denied ? Optional.of(denied) : Optional.empty();
  }

  /** The verdict in the three values that a single policy has. */
  default Decision decision() {
    return switch (this) {
      case Allowed allowed -> Decision.ALLOW;
      case Denied denied -> denied.explicit() ? Decision.DENY : Decision.NO_MATCH;
    };
  }

  /** The verdict on a request that needs both. An explicit deny is told before an implicit one. */
  default Verdict and(Verdict other) {
    return allowed() || (decision() != Decision.DENY && other.decision() == Decision.DENY)
        ? other
        : this;
  }
}
