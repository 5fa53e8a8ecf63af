package coffer.iam.operation;

import static coffer.iam.operation.IamFixture.ACCOUNT;
import static coffer.iam.operation.IamFixture.arn;
import static coffer.iam.operation.IamFixture.document;
import static coffer.iam.operation.IamFixture.structures;
import static coffer.iam.operation.IamFixture.text;
import static coffer.iam.operation.IamFixture.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SimulationTest {
  private static final String OTHER = "111111111111";

  private final IamFixture iam = new IamFixture();

  private static String naming(String effect, String principal) {
    return document(
        "{'Effect':'%s','Principal':{'AWS':'%s'},'Action':'*','Resource':'*'}"
            .formatted(effect, principal));
  }

  private void allowAnn(String resource) {
    var policy =
        document("{'Effect':'Allow','Action':['s3:*','kms:*'],'Resource':'" + resource + "'}");
    iam.call("PutUserPolicy", "UserName", "ann", "PolicyName", "p", "PolicyDocument", policy);
  }

  private static String[] ofAnn(String action, String... more) {
    var all = new ArrayList<>(List.of(more));
    all.addAll(List.of("PolicySourceArn", arn("user/ann"), "ActionNames.member.1", action));
    return all.toArray(String[]::new);
  }

  private String decision(String action, String... more) {
    var answer = iam.call("SimulatePrincipalPolicy", ofAnn(action, more));
    return text(structures(answer, "EvaluationResults").getFirst(), "EvalDecision");
  }

  @Test
  void resourcePolicyAndItsOwnerTakePart() {
    iam.createUser("ann");
    iam.recreateUser("ann");
    var forAnn = naming("Allow", arn("user/ann"));
    assertEquals("allowed", decision("s3:GetObject", "ResourcePolicy", forAnn));
    assertEquals(
        "implicitDeny", decision("s3:GetObject", "ResourcePolicy", forAnn, "ResourceOwner", OTHER));
    assertEquals(
        "implicitDeny",
        decision("s3:GetObject", "ResourcePolicy", forAnn, "CallerArn", arn("user/bob")));
    allowAnn("*");
    assertEquals(
        "allowed", decision("s3:GetObject", "ResourcePolicy", forAnn, "ResourceOwner", OTHER));
    assertEquals(
        "implicitDeny",
        decision("s3:GetObject", "ResourceOwner", "arn:aws:iam::" + OTHER + ":root"));
    assertEquals(
        "explicitDeny", decision("s3:GetObject", "ResourcePolicy", naming("Deny", ACCOUNT)));
  }

  @Test
  void keyPolicyHasToNameTheAccount() {
    iam.createUser("ann");
    allowAnn("*");
    assertEquals("implicitDeny", decision("kms:Decrypt", "ResourcePolicy", naming("Allow", OTHER)));
    assertEquals("allowed", decision("kms:Decrypt", "ResourcePolicy", naming("Allow", ACCOUNT)));
  }

  @Test
  void callerHasItsOwnKeys() {
    iam.createUser("ann");
    allowAnn("arn:aws:s3:::home/${aws:username}");
    assertEquals(
        "allowed", decision("s3:GetObject", "ResourceArns.member.1", "arn:aws:s3:::home/ann"));
    assertEquals(
        "implicitDeny", decision("s3:GetObject", "ResourceArns.member.1", "arn:aws:s3:::home/bob"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ResourceHandlingOption", "ResourceOwner", "ResourcePolicy", "CallerArn"})
  void refusalNamesTheParameter(String name) {
    iam.createUser("ann");
    var refused = assertThrows(IamException.class, () -> decision("s3:GetObject", name, "other"));
    assertEquals(Code.InvalidInput, refused.code());
    assertTrue(String.valueOf(refused.getMessage()).startsWith(name));
  }

  private static String[] entry(String type, String value) {
    var entry = "ContextEntries.member.1.ContextKey";
    return new String[] {
      entry + "Name", "aws:SourceIp", entry + "Type", type, entry + "Values.member.1", value
    };
  }

  @Test
  void valuesHaveTheirDeclaredType() {
    iam.createUser("ann");
    assertEquals("implicitDeny", decision("s3:GetObject", entry("ip", "10.0.0.1")));
    assertEquals(
        Code.InvalidInput,
        iam.refused("SimulatePrincipalPolicy", ofAnn("s3:GetObject", entry("ip", "home"))));
  }

  private static String[] custom(String policy, int actions, String... more) {
    var all = new ArrayList<>(List.of(more));
    all.addAll(List.of("PolicyInputList.member.1", policy, "MaxItems", "1000"));
    for (int number = 1; number <= actions; number++) {
      all.addAll(List.of("ActionNames.member." + number, "s3:Action" + number));
    }
    return all.toArray(String[]::new);
  }

  @Test
  void longInputsAreRefused() {
    var all = document("{'Effect':'Allow','Action':'*','Resource':'*'}");
    var name = "SimulateCustomPolicy";
    var entry = "ContextEntries.member.1.ContextKey";
    var value = "a".repeat(65_537);
    assertEquals(
        Code.InvalidInput,
        iam.refused(
            name,
            custom(all, 1, entry + "Name", "aws:username", entry + "Values.member.1", value)));
    assertEquals(
        Code.ValidationError,
        iam.refused(name, custom(all, 1, "ResourceArns.member.1", "a".repeat(2049))));
    assertEquals(
        Code.ValidationError,
        iam.refused(name, custom(all, 0, "ActionNames.member.1", "s3:" + "a".repeat(126))));
    var policies = new ArrayList<String>();
    for (int number = 2; number <= 10; number++) {
      policies.addAll(List.of("PolicyInputList.member." + number, all + " ".repeat(30_000)));
    }
    assertEquals(
        Code.InvalidInput, iam.refused(name, custom(all, 1, policies.toArray(String[]::new))));
  }

  @Test
  void aCostlySimulationComesInShortPages() {
    var costly =
        document("{'Effect':'Allow','Action':'*','Resource':'arn:*" + "a?".repeat(400) + "b*'}");
    var resource = List.of("ResourceArns.member.1", "arn:" + "a".repeat(2000));
    var more = new ArrayList<>(resource);
    var actions = new ArrayList<String>();
    for (int pages = 1; pages <= 3; pages++) {
      var page =
          iam.call("SimulateCustomPolicy", custom(costly, 1000, more.toArray(String[]::new)));
      structures(page, "EvaluationResults")
          .forEach(one -> actions.add(text(one, "EvalActionName")));
      more = new ArrayList<>(resource);
      more.addAll(List.of("Marker", text(page, "Marker")));
    }
    assertEquals(IntStream.rangeClosed(1, 6).mapToObj(n -> "s3:Action" + n).toList(), actions);
  }
}
