package coffer.policy;

import static coffer.iam.operation.IamFixture.document;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

final class StepsTest {
  private static final String ACCOUNT = "000000000000";
  private static final String LONG = "a".repeat(16_000);
  private static final String RESOURCE = "arn:aws:s3:::" + LONG;
  private static final String COSTLY = "*" + "a?".repeat(1000) + "b*";
  private static final PolicyDocument ALL = policy("'Effect':'Allow','Action':'*','Resource':'*'");
  private static final Map<String, List<String>> CONTEXT =
      Map.of(
          "aws:referer", List.of(LONG),
          "aws:sourcearn", List.of(RESOURCE),
          "kms:encryptioncontext:a", List.of(LONG),
          "aws:tagkeys", Collections.nCopies(1000, "7"));

  private static PolicyDocument policy(String statement) {
    return PolicyDocument.parse(document("{" + statement + "}"));
  }

  private static String condition(String operator, String key, String value, int times) {
    var values = String.join(",", Collections.nCopies(times, "'" + value + "'"));
    return "'Resource':'*','Condition':{'%s':{'%s':[%s]}}".formatted(operator, key, values);
  }

  /** Ends of a Deny that does not apply, which takes too long to find out. */
  static Stream<String> costly() {
    return Stream.of(
        "'Resource':'arn:" + COSTLY + "'",
        "'Resource':'arn:" + "${kms:EncryptionContext:a}".repeat(1000) + "'",
        condition("StringLike", "aws:Referer", COSTLY, 1),
        condition("StringLike", "aws:Referer", "*b*", 1000),
        condition("StringEquals", "aws:Referer", "${kms:EncryptionContext:a}b", 1000),
        condition("ArnLike", "aws:SourceArn", "arn:aws:s3:::" + COSTLY, 1),
        condition("ArnEquals", "aws:SourceArn", "arn:aws:s3:::*b*", 1000),
        condition("ForAnyValue:StringEquals", "aws:TagKeys", "b", 1000),
        condition("ForAnyValue:NumericEquals", "aws:TagKeys", "1", 100),
        condition("ForAnyValue:DateEquals", "aws:TagKeys", "1", 100),
        condition("ForAnyValue:IpAddress", "aws:TagKeys", "::1", 100));
  }

  private static AccessRequest request(
      List<PolicyDocument> policies, List<Principal.Ceiling> ceilings) {
    var ann =
        new Principal(
            Principal.Type.USER,
            ACCOUNT,
            "arn:aws:iam::" + ACCOUNT + ":user/ann",
            "AIDAann",
            "ann",
            policies,
            Map.of(),
            Optional.empty(),
            ceilings,
            Map.of());
    return new AccessRequest(ann, "s3:GetObject", RESOURCE, CONTEXT);
  }

  private static void assertGivenUp(Verdict verdict) {
    assertEquals(Decision.DENY, verdict.decision());
    assertTrue(verdict.denial().orElseThrow().reason().contains("too much work"));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("costly")
  void everyCostlyElementDenies(String rest) {
    var deny = policy("'Effect':'Deny','Action':'*'," + rest);
    var steps = new Steps();
    assertGivenUp(PolicyEvaluator.evaluate(request(List.of(ALL, deny), List.of()), steps));
    assertTrue(steps.taken() < Steps.MAX * 1.1, steps.taken() + " steps");
    assertEquals(Decision.DENY, deny.evaluate(request(List.of(), List.of())));
  }

  @ParameterizedTest
  @EnumSource
  void aCostlyPolicyOfAnyResourceDenies(ResourcePolicies.Kind kind) {
    var deny =
        policy("'Effect':'Deny','Principal':'*','Action':'*','Resource':'arn:" + COSTLY + "'");
    var resource = new ResourcePolicies(kind, ACCOUNT, Optional.of(deny), () -> Grantee.CALLER);
    assertGivenUp(PolicyEvaluator.evaluate(request(List.of(ALL), List.of()), resource));
  }

  @ParameterizedTest
  @EnumSource(names = {"BOUNDARY", "SESSION"})
  void aCostlyCeilingDenies(PolicyType type) {
    var deny = policy("'Effect':'Deny','Action':'*','Resource':'arn:" + COSTLY + "'");
    var request = request(List.of(ALL), List.of(new Principal.Ceiling(type, List.of(ALL, deny))));
    assertGivenUp(PolicyEvaluator.evaluate(request));
    assertGivenUp(
        CopiedResource.evaluate(
            request, "arn:aws:s3:::a", "arn:aws:s3:::b", Optional.empty(), new Steps()));
  }

  @Test
  void theLargestUsualPoliciesFit() {
    var statement =
        "{'Effect':'Allow','Action':['s3:PutObject','s3:Get*'],'Resource':'arn:aws:s3:::a*/${aws:username}/*'}";
    var managed =
        PolicyDocument.parse(document(Collections.nCopies(60, statement).toArray(String[]::new)));
    var caller = request(Collections.nCopies(110, managed), List.of()).principal();
    var request =
        new AccessRequest(
            caller,
            "s3:GetObject",
            "arn:aws:s3:::a/bob/key",
            Map.of("aws:username", List.of("ann")));
    assertEquals(Decision.NO_MATCH, PolicyEvaluator.evaluate(request).decision());
  }

  @Test
  void variablesWithinEachOtherAreOneKey() {
    var nested = "${aws:PrincipalTag/".repeat(1500) + "a}";
    var policy = policy("'Effect':'Deny','Action':'*','Resource':'arn:" + nested + "'");
    assertEquals(1, policy.conditionKeys().size());
  }

  @Test
  void aNewPolicyTestsEachResourceOnceForEachType() {
    var tests = new AtomicInteger();
    ResourceType type = _ -> tests.incrementAndGet() < 0;
    var table =
        ServiceTable.of("s3").actions(type, "Get Put List").actions(_ -> true, "Watch").build();
    var actions = String.join(",", Collections.nCopies(1000, "'s3:*'"));
    var resources = String.join(",", Collections.nCopies(1000, "'arn:a'"));
    PolicyRules.ofIdentity(List.of(table))
        .check(
            policy("'Effect':'Deny','Action':[%s],'Resource':[%s]".formatted(actions, resources)));
    assertEquals(1000, tests.get());
  }
}
