package coffer.policy;

import java.util.List;

/**
 * The {@code Principal} or {@code NotPrincipal} of a statement.
 *
 * @param negated whether the element is {@code NotPrincipal}
 * @param anyone whether the element contains {@code "*"}
 * @param accounts accounts named by ID or by the ARN of their root user
 * @param arns ARNs of single identities, and names of AWS services
 * @param canonicalUsers accounts named by canonical user ID, see {@link CanonicalUser}
 * @param impossible other values, which no principal can match
 */
record PrincipalPattern(
    boolean negated,
    boolean anyone,
    List<String> accounts,
    List<String> arns,
    List<String> canonicalUsers,
    List<String> impossible) {

  PrincipalPattern {
    accounts = List.copyOf(accounts);
    arns = List.copyOf(arns);
    canonicalUsers = List.copyOf(canonicalUsers);
    impossible = List.copyOf(impossible);
  }

  /**
   * AWS checks a caller's account, role and session in turn against {@code NotPrincipal}, so naming
   * the account or the role spares nobody but the account's root. A caller with a permissions
   * boundary is never spared. See the IAM page "AWS JSON policy elements: NotPrincipal".
   */
  Grantee match(Principal principal) {
    var named = named(principal);
    if (!negated) {
      return named;
    }
    return named == Grantee.CALLER && principal.boundary().isEmpty()
        ? Grantee.NONE
        : Grantee.CALLER;
  }

  private Grantee named(Principal principal) {
    if (anyone) {
      return Grantee.CALLER;
    }
    var named = arns.isEmpty() ? Grantee.NONE : principal.namedBy(arns::contains);
    if (!namesAccount(principal)) {
      return named;
    }
    return named.or(principal.type() == Principal.Type.ROOT ? Grantee.CALLER : Grantee.ACCOUNT);
  }

  private boolean namesAccount(Principal principal) {
    return principal.hasAccount()
        && (accounts.contains(principal.account())
            || (!canonicalUsers.isEmpty()
                && canonicalUsers.contains(CanonicalUser.idOf(principal.account()))));
  }
}
