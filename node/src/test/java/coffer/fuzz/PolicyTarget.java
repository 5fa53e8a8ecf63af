package coffer.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.policy.AccessRequest;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicySyntaxException;
import coffer.policy.Principal;
import java.util.List;
import java.util.Map;

/** A policy, which must be evaluated without an error once it is accepted. */
public final class PolicyTarget implements FuzzTarget {
  private static final String ACCOUNT = "000000000000";
  private static final String ALICE = "arn:aws:iam::" + ACCOUNT + ":user/alice";
  private static final AccessRequest REQUEST =
      new AccessRequest(
          new Principal(Principal.Type.USER, ACCOUNT, ALICE, "AIDAALICE", "alice", List.of()),
          "s3:GetObject",
          "arn:aws:s3:::data/alice/a",
          Map.of(
              "aws:username", List.of("alice"),
              "aws:SourceIp", List.of("192.0.2.1"),
              "aws:CurrentTime", List.of("2026-01-01T00:00:00Z"),
              "aws:SourceArn", List.of(ALICE),
              "aws:TagKeys", List.of("a", ""),
              "s3:max-keys", List.of("10")));

  @Override
  public boolean accepts(byte[] input) {
    var text = new String(input, UTF_8);
    PolicyDocument policy;
    try {
      policy = parse(text);
    } catch (PolicySyntaxException refused) {
      return false;
    }
    var stored = parse(policy.json());
    assertEquals(policy.evaluate(REQUEST), stored.evaluate(REQUEST));
    assertEquals(policy.isPublic(), stored.isPublic());
    return true;
  }

  private static PolicyDocument parse(String text) {
    return text.contains("sts:") ? PolicyDocument.parseTrust(text) : PolicyDocument.parse(text);
  }
}
