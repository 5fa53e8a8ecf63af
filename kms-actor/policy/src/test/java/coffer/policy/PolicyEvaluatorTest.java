package coffer.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.policy.Principal.Ceiling;
import coffer.policy.Principal.TemporarySession;
import coffer.policy.ResourcePolicies.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The examples of AWS's pages on policy evaluation, permissions boundaries and NotPrincipal. */
final class PolicyEvaluatorTest {
  private static final String ACCOUNT = "000000000000";
  private static final Map<String, String> ARNS =
      Map.of(
          "account", "arn:aws:iam::000000000000:root",
          "user", "arn:aws:iam::000000000000:user/u",
          "bob", "arn:aws:iam::000000000000:user/bob",
          "role", "arn:aws:iam::000000000000:role/r",
          "session", "arn:aws:sts::000000000000:assumed-role/r/s",
          "sibling", "arn:aws:sts::000000000000:assumed-role/r/t",
          "federated", "arn:aws:sts::000000000000:federated-user/f",
          "anyone", "*");

  private static String arn(String name) {
    return ARNS.getOrDefault(name, name);
  }

  /**
   * @param effect {@code Allow}, {@code Deny}, or {@code silent} for a policy about something else
   */
  private static List<PolicyDocument> own(String effect) {
    var statement =
        effect.equals("silent") ? "'Allow','Action':'iam:*'" : "'" + effect + "','Action':'*'";
    return List.of(parse("{'Effect':" + statement + ",'Resource':'*'}"));
  }

  private static PolicyDocument parse(String statement) {
    return PolicyDocument.parse(("{'Statement':" + statement + "}").replace('\'', '"'));
  }

  private static PolicyDocument naming(String effect, String element, String names) {
    var arns =
        Stream.of(names.split(" "))
            .map(name -> "'" + arn(name) + "'")
            .collect(Collectors.joining(","));
    return parse(
        "{'Effect':'%s','%s':{'AWS':[%s]},'Action':'*','Resource':'*'}"
            .formatted(effect, element, arns));
  }

  private static AccessRequest request(
      String who, String identity, String boundary, String session) {
    var ceilings = new ArrayList<Ceiling>();
    if (!boundary.equals("-")) {
      ceilings.add(new Ceiling(PolicyType.BOUNDARY, own(boundary)));
    }
    if (!session.equals("-")) {
      ceilings.add(new Ceiling(PolicyType.SESSION, own(session)));
    }
    var type =
        switch (who) {
          case "session" -> Principal.Type.ASSUMED_ROLE;
          case "federated" -> Principal.Type.FEDERATED_USER;
          default -> Principal.Type.USER;
        };
    var issued =
        Optional.of(
                new TemporarySession(arn(who.equals("session") ? "role" : "user"), Instant.EPOCH))
            .filter(any -> type != Principal.Type.USER);
    var caller =
        switch (who) {
          case "root" -> Principal.root(ACCOUNT);
          case "anonymous" -> Principal.ANONYMOUS;
          case "service" ->
              Principal.awsService("s3.amazonaws.com", ACCOUNT, "arn:x", ACCOUNT, Instant.EPOCH);
          default ->
              new Principal(
                  type,
                  ACCOUNT,
                  arn(who),
                  who,
                  who,
                  own(identity),
                  Map.of(),
                  issued,
                  ceilings,
                  Map.of());
        };
    return new AccessRequest(caller, "s3:GetObject", "arn:aws:s3:::b/k", Map.of());
  }

  private static String told(Verdict verdict) {
    return verdict
        .denial()
        .map(denied -> (denied.explicit() ? "by " : "no ") + denied.policy())
        .orElse("allowed");
  }

  @ParameterizedTest
  @CsvSource({
    // caller, identity, boundary, session, resource, own account, Allow names, grant, verdict
    "user, Allow, -, -, BUCKET, true, bob, NONE, allowed",
    "user, silent, -, -, BUCKET, true, account, NONE, no IDENTITY",
    "user, Allow, silent, -, BUCKET, true, account, NONE, no BOUNDARY",
    "user, silent, silent, -, BUCKET, true, user, NONE, allowed",
    "user, silent, Deny, -, BUCKET, true, user, NONE, by BOUNDARY",
    "session, silent, -, -, BUCKET, true, role, NONE, allowed",
    "session, Allow, silent, -, BUCKET, true, role, NONE, no BOUNDARY",
    "session, silent, Allow, silent, BUCKET, true, role, NONE, no SESSION",
    "session, silent, silent, silent, BUCKET, true, session, NONE, allowed",
    "session, silent, silent, silent, BUCKET, true, anyone, NONE, allowed",
    "session, Allow, -, Deny, BUCKET, true, session, NONE, by SESSION",
    "federated, silent, -, Allow, BUCKET, true, user, NONE, allowed",
    "federated, Allow, -, silent, BUCKET, true, user, NONE, no SESSION",
    "federated, silent, silent, silent, BUCKET, true, federated, NONE, allowed",
    "user, Allow, -, -, BUCKET, false, bob, NONE, no RESOURCE",
    "user, silent, -, -, BUCKET, false, user, NONE, no IDENTITY",
    "session, Allow, -, silent, BUCKET, false, session, NONE, no SESSION",
    "user, Allow, -, -, BUCKET, false, account, NONE, allowed",
    "user, Allow, -, -, FOREIGN_OBJECT, true, user, NONE, no RESOURCE",
    "user, Allow, -, -, FOREIGN_OBJECT, true, bob, ACCOUNT, allowed",
    "root, -, -, -, KEY, true, bob, NONE, no RESOURCE",
    "user, Allow, -, -, KEY, true, account, NONE, allowed",
    "user, silent, -, -, KEY, false, bob, CALLER, allowed",
    "user, Deny, -, -, KEY, true, bob, CALLER, by IDENTITY",
    "session, silent, -, silent, KEY, true, bob, ISSUER, no SESSION",
    "user, Allow, -, -, TRUST, true, bob, NONE, no TRUST",
    "anonymous, -, -, -, BUCKET, false, anyone, NONE, allowed",
    "anonymous, -, -, -, KEY, false, anyone, NONE, no RESOURCE",
    "service, -, -, -, BUCKET, true, account, NONE, no RESOURCE",
    "service, -, -, -, KEY, true, account, NONE, no RESOURCE"
  })
  void followsTheFlowChart(
      String who,
      String identity,
      String boundary,
      String session,
      Kind kind,
      boolean within,
      String named,
      Grantee grant,
      String expected) {
    var resource =
        new ResourcePolicies(
            kind,
            within ? ACCOUNT : "111111111111",
            Optional.of(naming("Allow", "Principal", named)),
            () -> grant);
    assertEquals(
        expected,
        told(PolicyEvaluator.evaluate(request(who, identity, boundary, session), resource)));
  }

  @ParameterizedTest
  @CsvSource({
    "user, -, NotPrincipal, user account, allowed",
    "root, -, NotPrincipal, user account, allowed",
    "bob, -, NotPrincipal, user account, by RESOURCE",
    "user, Allow, NotPrincipal, user account, by RESOURCE",
    "federated, -, NotPrincipal, user account, by RESOURCE",
    "session, -, NotPrincipal, session role account, allowed",
    "session, -, NotPrincipal, sibling role account, by RESOURCE",
    "session, -, Principal, role, by RESOURCE",
    "federated, -, Principal, user, by RESOURCE",
    "user, -, Principal, account, by RESOURCE"
  })
  void denyNamesCallers(
      String who, String boundary, String element, String names, String expected) {
    var resource = ResourcePolicies.ofBucket(ACCOUNT, Optional.of(naming("Deny", element, names)));
    assertEquals(
        expected, told(PolicyEvaluator.evaluate(request(who, "Allow", boundary, "-"), resource)));
  }

  @Test
  void denialIsAwsSentence() {
    var denial = PolicyEvaluator.evaluate(request("user", "silent", "Deny", "-")).denial();
    assertEquals(
        "User: arn:aws:iam::000000000000:user/u is not authorized to perform: s3:GetObject on"
            + " resource: arn:aws:s3:::b/k with an explicit deny in a permissions boundary",
        denial.orElseThrow().message());
  }
}
