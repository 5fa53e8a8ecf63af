package coffer.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.policy.Principal.TemporarySession;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class IdentityPoliciesTest {
  private static final String ROLE = "arn:aws:iam::000000000000:role/r";
  private static final PolicyDocument ALL = policy("Allow", "s3:*");
  private static final PolicyDocument READ = policy("Allow", "s3:GetObject");
  private static final PolicyDocument NO_READ = policy("Deny", "s3:GetObject");

  private static PolicyDocument policy(String effect, String action) {
    return PolicyDocument.parse(
        "{\"Statement\": {\"Effect\": \"%s\", \"Action\": \"%s\", \"Resource\": \"*\"}}"
            .formatted(effect, action));
  }

  private static AccessRequest request(
      Principal.Type type,
      String action,
      List<PolicyDocument> policies,
      List<List<PolicyDocument>> limits) {
    var session =
        type == Principal.Type.USER
            ? Optional.<TemporarySession>empty()
            : Optional.of(new TemporarySession(ROLE, Instant.EPOCH));
    var principal =
        new Principal(type, "000000000000", "arn:x", "x", "x", policies, limits, Map.of(), session);
    return new AccessRequest(principal, action, "arn:aws:s3:::b/k", Map.of());
  }

  private static Decision decision(
      String action, List<PolicyDocument> policies, List<List<PolicyDocument>> limits) {
    return IdentityPolicies.decide(request(Principal.Type.USER, action, policies, limits));
  }

  @Test
  void limitsGrantNothingAndEachMustAllow() {
    assertEquals(Decision.ALLOW, decision("s3:GetObject", List.of(ALL), List.of(List.of(READ))));
    assertEquals(Decision.NO_MATCH, decision("s3:PutObject", List.of(ALL), List.of(List.of(READ))));
    assertEquals(Decision.NO_MATCH, decision("s3:GetObject", List.of(), List.of(List.of(ALL))));
    assertEquals(
        Decision.NO_MATCH,
        decision("s3:PutObject", List.of(ALL), List.of(List.of(READ), List.of(ALL))));
    assertEquals(Decision.NO_MATCH, decision("s3:GetObject", List.of(ALL), List.of(List.of())));
  }

  @Test
  void denyWins() {
    assertEquals(Decision.DENY, decision("s3:GetObject", List.of(ALL, NO_READ), List.of()));
    assertEquals(
        Decision.DENY, decision("s3:GetObject", List.of(ALL), List.of(List.of(ALL, NO_READ))));
    assertEquals(
        Decision.DENY,
        decision("s3:GetObject", List.of(), List.of(List.of(READ), List.of(NO_READ))));
    assertEquals(Decision.DENY, decision("s3:GetObject", List.of(NO_READ), List.of(List.of())));
  }

  /** A bucket policy can let a bounded user in, but never a session beyond its own policy. */
  @Test
  void grantsOfOthersDoNotExceedSessionPolicies() {
    var limits = List.of(List.of(READ));
    assertTrue(
        IdentityPolicies.acceptsGrant(
            request(Principal.Type.USER, "s3:PutObject", List.of(), limits)));
    assertFalse(
        IdentityPolicies.acceptsGrant(
            request(Principal.Type.ASSUMED_ROLE, "s3:PutObject", List.of(), limits)));
    assertTrue(
        IdentityPolicies.acceptsGrant(
            request(Principal.Type.ASSUMED_ROLE, "s3:GetObject", List.of(), limits)));
  }
}
