package coffer.policy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An access policy in AWS's JSON policy language: versions 2012-10-17 and 2008-10-17, statements
 * with Sid, Effect, Principal, NotPrincipal, Action, NotAction, Resource, NotResource and
 * Condition. Unknown elements are rejected rather than ignored, because an ignored condition would
 * widen an Allow. Of the policy variables, those of {@link PolicyVariables} are supported.
 * Immutable.
 *
 * @see <a
 *     href="https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_grammar.html">IAM:
 *     grammar of the JSON policy language</a>
 */
public final class PolicyDocument {
  /** Maximum size in bytes of key policies, bucket policies and any other policy parsed here. */
  public static final int BYTES_MAX = 32 * 1024;

  /** Maximum size in bytes of the policy of a directory bucket. */
  public static final int DIRECTORY_BUCKET_BYTES_MAX = 20 * 1024;

  private final String json;
  private final List<Statement> statements;
  private final Set<String> conditionKeys;
  private final long bytes;

  private PolicyDocument(String json, List<Statement> statements) {
    this.json = json;
    this.bytes = ParsedDocuments.bytes(json);
    this.statements = List.copyOf(statements);
    this.conditionKeys =
        statements.stream().flatMap(Statement::keys).collect(Collectors.toUnmodifiableSet());
  }

  /**
   * @throws PolicySyntaxException if the text is not a valid policy or uses elements that Coffer
   *     cannot enforce
   */
  public static PolicyDocument parse(String saved) {
    return parse(saved, false);
  }

  /**
   * Parses the trust policy of a role, whose statements have no Resource: they are about the role.
   *
   * @throws PolicySyntaxException if the text is not a valid trust policy
   */
  public static PolicyDocument parseTrust(String saved) {
    return parse(saved, true);
  }

  private static PolicyDocument parse(String saved, boolean trust) {
    // Clients may send the byte order mark of the file that holds the policy.
    var json = saved.startsWith("\uFEFF") ? saved.substring(1) : saved;
    if (json.length() > BYTES_MAX || json.getBytes(StandardCharsets.UTF_8).length > BYTES_MAX) {
      throw new PolicySyntaxException("Policy is larger than " + BYTES_MAX + " bytes");
    }
    return new PolicyDocument(json, PolicyParser.parse(json, trust));
  }

  /** The JSON text as submitted, without a byte order mark. */
  public String json() {
    return json;
  }

  /** An estimate of its memory. */
  public long bytes() {
    return bytes;
  }

  List<Statement> statements() {
    return statements;
  }

  /** The condition keys used in the policy, also as variables, in lower case. */
  public Set<String> conditionKeys() {
    return conditionKeys;
  }

  /** Whether one of the {@link #conditionKeys} has the given prefix. */
  public boolean usesKey(String prefix) {
    for (var key : conditionKeys) {
      if (key.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether the policy grants public access, as defined on the AWS page "Blocking public access"
   * under "The meaning of public".
   */
  public boolean isPublic() {
    return statements.stream().anyMatch(statement -> statement.isPublic(false));
  }

  /**
   * Whether the policy of an access point grants public access. There, a condition on the access
   * point restricts no caller.
   */
  public boolean isPublicAtAccessPoint() {
    return statements.stream().anyMatch(statement -> statement.isPublic(true));
  }

  /**
   * Checks that the statements name only the given actions.
   *
   * @param allowed the actions, with their service prefix
   * @throws PolicySyntaxException naming the first action that is not allowed
   */
  public void requireActions(String... allowed) {
    for (var statement : statements) {
      for (var action : statement.actions()) {
        if (statement.notActions() || Stream.of(allowed).noneMatch(action::equalsIgnoreCase)) {
          throw new PolicySyntaxException(
              "Policy has invalid action: " + (statement.notActions() ? "NotAction" : action));
        }
      }
    }
  }

  /**
   * Checks that the statements of a role's trust policy name only actions of STS, and principals
   * that can exist.
   *
   * @throws PolicySyntaxException naming the first one that is not allowed
   */
  public void requireTrust() {
    for (var statement : statements) {
      var impossible = statement.principal().map(PrincipalPattern::impossible).orElse(List.of());
      if (!impossible.isEmpty()) {
        throw new PolicySyntaxException("Invalid principal in policy: " + impossible.getFirst());
      }
      for (var action : statement.actions()) {
        if (statement.notActions() || !action.regionMatches(true, 0, "sts:", 0, 4)) {
          throw new PolicySyntaxException(
              "AssumeRole policy may only specify STS AssumeRole actions: " + action);
        }
      }
    }
  }

  /**
   * Returns a condition key that an Allow compares with {@code ForAllValues}, which is also true
   * for requests without the key.
   *
   * @param prefixes the beginnings of the keys to look for, in lower case
   */
  public Optional<String> keyWithForAllValues(String... prefixes) {
    return statements.stream()
        .filter(Statement::allow)
        .flatMap(statement -> statement.conditions().stream())
        .filter(condition -> condition.quantifier() == Condition.Quantifier.ALL_VALUES)
        .map(Condition::key)
        .filter(key -> Stream.of(prefixes).anyMatch(key::startsWith))
        .findFirst();
  }

  /** Whether every statement has a principal, as resource-based policies must. */
  public boolean namesPrincipals() {
    return statements.stream().allMatch(statement -> statement.principal().isPresent());
  }

  /** Whether no two statements have the same ID, as IAM requires. */
  public boolean hasUniqueStatementIds() {
    var ids = statements.stream().flatMap(statement -> statement.sid().stream()).toList();
    return Set.copyOf(ids).size() == ids.size();
  }

  /** Whether no statement has a principal, as required of identity-based policies. */
  public boolean namesNoPrincipals() {
    return statements.stream().allMatch(statement -> statement.principal().isEmpty());
  }

  /**
   * Evaluates this policy on its own. An Allow for an account applies directly to the account's
   * root only; its users need their own policies too. A Deny for an account applies to everyone in
   * it. A policy that takes too many {@link Steps} denies.
   */
  public Decision evaluate(AccessRequest request) {
    return IdentityPolicies.decide(List.of(this), request);
  }

  Decision evaluate(AccessRequest request, Steps steps) {
    if (denies(request, steps)) {
      return Decision.DENY;
    }
    return switch (grantee(request, steps)) {
      case CALLER, ISSUER -> Decision.ALLOW;
      case ACCOUNT, NONE -> Decision.NO_MATCH;
    };
  }

  /** Whether a Deny applies to the request. */
  boolean denies(AccessRequest request, Steps steps) {
    for (var statement : statements) {
      if (!statement.allow() && statement.match(request, steps) != Grantee.NONE) {
        return true;
      }
    }
    return false;
  }

  /** The closest way in which an Allow that applies to the request names the caller. */
  Grantee grantee(AccessRequest request, Steps steps) {
    var named = Grantee.NONE;
    for (int at = 0; at < statements.size() && named != Grantee.CALLER; at++) {
      if (statements.get(at).allow()) {
        named = named.or(statements.get(at).match(request, steps));
      }
    }
    return named;
  }

  /** Whether any statement applies to the request, or the steps are too many to tell. */
  public boolean appliesTo(AccessRequest request, Steps steps) {
    try {
      return statements.stream()
          .anyMatch(statement -> statement.match(request, steps) != Grantee.NONE);
    } catch (Steps.Exceeded tooCostly) {
      return true;
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PolicyDocument policy && policy.json.equals(json);
  }

  @Override
  public int hashCode() {
    return json.hashCode();
  }

  @Override
  public String toString() {
    return "PolicyDocument[" + statements.size() + " statements]";
  }
}
