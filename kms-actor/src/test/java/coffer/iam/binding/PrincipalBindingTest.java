package coffer.iam.binding;

import static coffer.iam.operation.IamFixture.ACCOUNT;
import static coffer.iam.operation.IamFixture.arn;
import static coffer.iam.operation.IamFixture.document;
import static coffer.iam.operation.IamFixture.structure;
import static coffer.iam.operation.IamFixture.text;
import static coffer.iam.operation.IamFixture.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.IamFixture;
import coffer.policy.AccessRequest;
import coffer.policy.Decision;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicySyntaxException;
import coffer.policy.Principal;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PrincipalBindingTest {
  private static final String BOB = arn("user/bob");
  private static final String ROLE = arn("role/ci/build");
  private static final String SESSION = "arn:aws:sts::" + ACCOUNT + ":assumed-role/build/one";

  private final IamFixture iam = new IamFixture();
  private final PrincipalBinding binding = iam.iam.directory().binding();

  /** A policy with the given value of the member {@code AWS}. */
  private static String naming(String effect, String element, String value) {
    return document(
        "{'Effect':'%s', '%s': {'AWS': %s },\n 'Action':'s3:GetObject', 'Resource':'*'}"
            .formatted(effect, element, value));
  }

  private static String allowing(String principal) {
    return naming("Allow", "Principal", "'" + principal + "'");
  }

  private static Decision decision(String stored, Principal caller) {
    return PolicyDocument.parse(stored)
        .evaluate(new AccessRequest(caller, "s3:GetObject", "arn:aws:s3:::b/k", Map.of()));
  }

  private void rename(String from, String to) {
    iam.call("UpdateUser", "UserName", from, "NewUserName", to);
  }

  @Test
  void textOfAnArnWithoutEarlierHolderIsStoredAndShownUnchanged() {
    iam.createUser("bob");
    var submitted = naming("Allow", "Principal", "[ '" + BOB + "',\n '" + ACCOUNT + "' ]");
    assertSame(submitted, binding.boundPolicy(submitted));
    assertSame(submitted, binding.shownPolicy(submitted));
  }

  /** The policy is stored as released versions stored it. */
  @Test
  void newUserOfAnOldNameInheritsNothing() {
    var first = iam.createUser("bob");
    var stored = allowing(BOB);
    assertEquals(Decision.ALLOW, decision(stored, iam.user("bob")));
    iam.recreateUser("bob");
    assertEquals(Decision.NO_MATCH, decision(stored, iam.user("bob")));
    assertEquals(allowing(first), binding.shownPolicy(stored));
  }

  @ParameterizedTest
  @ValueSource(strings = {"'%s'", "['%s']", "['%s','111111111111']"})
  void eachPolicyMeansTheHolderOfItsTime(String form) {
    var submitted = "\uFEFF" + naming("Allow", "Principal", form.formatted(BOB));
    var stored = new ArrayList<String>();
    iam.createUser("bob");
    for (int holder = 0; holder < 3; holder++) {
      var now = binding.boundPolicy(submitted);
      assertEquals(Decision.ALLOW, decision(now, iam.user("bob")));
      assertEquals(submitted, binding.shownPolicy(now));
      stored.forEach(
          earlier -> assertEquals(Decision.NO_MATCH, decision(earlier, iam.user("bob"))));
      stored.add(now);
      iam.recreateUser("bob");
    }
  }

  @Test
  void nameThatNobodyHasIsRefusedButMeansItsNextHolderWhereItIsStored() {
    iam.createUser("bob");
    iam.call("DeleteUser", "UserName", "bob");
    for (var missing : List.of(BOB, arn("user/intren"), ROLE, SESSION)) {
      for (var element : List.of("Principal", "NotPrincipal")) {
        var denial = naming("Deny", element, "['%s','%s']".formatted(ACCOUNT, missing));
        assertThrows(PolicySyntaxException.class, () -> binding.boundPolicy(denial));
      }
    }
    var stored = binding.lenient().boundPolicy(allowing(BOB));
    assertEquals(allowing(BOB), binding.shownPolicy(stored));
    iam.createUser("bob");
    assertEquals(Decision.ALLOW, decision(stored, iam.user("bob")));
    iam.recreateUser("bob");
    assertEquals(Decision.NO_MATCH, decision(stored, iam.user("bob")));
  }

  @Test
  void allowAndDenyFollowEveryChangeOfNameAndPath() {
    var id = iam.createUser("bob");
    var allow = allowing(BOB);
    rename("bob", "rob");
    var deny = binding.boundPolicy(naming("Deny", "Principal", "'" + arn("user/rob") + "'"));
    iam.call("UpdateUser", "UserName", "rob", "NewUserName", "Rob", "NewPath", "/old/");
    iam.createUser("bob");
    assertEquals(Decision.ALLOW, decision(allow, iam.user("rob")));
    assertEquals(Decision.DENY, decision(deny, iam.user("rob")));
    assertEquals(Decision.NO_MATCH, decision(allow, iam.user("bob")));
    assertEquals(allowing(arn("user/old/Rob")), binding.shownPolicy(allow));
    iam.call("DeleteUser", "UserName", "rob");
    assertEquals(allowing(id), binding.shownPolicy(allow));
  }

  @Test
  void userWhoIsRenamedBackKeepsItsPolicies() {
    iam.createUser("bob");
    rename("bob", "rob");
    rename("rob", "bob");
    assertEquals(Decision.ALLOW, decision(allowing(BOB), iam.user("bob")));
    assertEquals(Decision.ALLOW, decision(binding.boundPolicy(allowing(BOB)), iam.user("bob")));
  }

  @Test
  void notPrincipalDoesNotSpareTheSuccessor() {
    iam.createUser("bob");
    var submitted = naming("Deny", "NotPrincipal", "'" + BOB + "'");
    iam.recreateUser("bob");
    assertEquals(Decision.DENY, decision(submitted, iam.user("bob")));
    assertEquals(Decision.NO_MATCH, decision(binding.boundPolicy(submitted), iam.user("bob")));
  }

  @Test
  void storedTextKeepsThePlainArnForNodesThatMatchByName() {
    iam.createUser("bob");
    iam.recreateUser("bob");
    var stored = binding.boundPolicy(naming("Deny", "Principal", "'" + BOB + "'"));
    assertEquals(naming("Deny", "Principal", "['%s#1','%s']".formatted(BOB, BOB)), stored);
    assertEquals(stored, binding.boundPolicy(stored));
  }

  @Test
  void idOfADeletedUserIsRefusedAndGrantsNothingInASimulation() {
    var first = iam.createUser("bob");
    iam.recreateUser("bob");
    assertThrows(PolicySyntaxException.class, () -> binding.boundPolicy(allowing(first)));
    var stored = binding.lenient().boundPolicy(allowing(first));
    assertEquals(Decision.NO_MATCH, decision(stored, iam.user("bob")));
    assertEquals(allowing(first), binding.shownPolicy(stored));
    var both = naming("Allow", "Principal", "['%s','%s']".formatted(first, BOB));
    assertEquals(Decision.ALLOW, decision(binding.lenient().boundPolicy(both), iam.user("bob")));
    assertEquals(both, binding.shownPolicy(binding.lenient().boundPolicy(both)));
  }

  @Test
  void unknownIdIsRefused() {
    var submitted = allowing("AIDA" + "A".repeat(17));
    assertThrows(PolicySyntaxException.class, () -> binding.boundPolicy(submitted));
    var stored = binding.lenient().boundPolicy(submitted);
    assertThrows(PolicySyntaxException.class, () -> PolicyDocument.parse(stored));
  }

  @Test
  void conditionsStayByName() {
    iam.createUser("bob");
    iam.recreateUser("bob");
    var submitted =
        document(
            "{'Effect':'Deny','Principal':'*','Action':'s3:*','Resource':'*',"
                + "'Condition':{'ArnEquals':{'aws:PrincipalArn':'"
                + BOB
                + "'}}}");
    assertEquals(submitted, binding.boundPolicy(submitted));
  }

  private static String trusting(String principal) {
    return document(
        "{'Effect':'Allow','Principal':{'AWS':'" + principal + "'},'Action':'sts:AssumeRole'}");
  }

  private String createRole(String trust) {
    var made =
        iam.call(
            "CreateRole", "RoleName", "build", "Path", "/ci/", "AssumeRolePolicyDocument", trust);
    return text(structure(made, "Role"), "RoleId");
  }

  private Principal session(Principal.Type type, String arn, String issuer) {
    var facts = new Principal.TemporarySession(issuer, Instant.EPOCH);
    var unbound =
        new Principal(
            type,
            ACCOUNT,
            arn,
            "id:one",
            "one",
            List.of(),
            List.of(),
            Map.of(),
            Optional.of(facts));
    return iam.iam.principals().bound(unbound);
  }

  @ParameterizedTest
  @ValueSource(strings = {"role", "session"})
  void sessionsOfANewRoleOfAnOldNameInheritNothing(String named) {
    var arn = named.equals("role") ? ROLE : SESSION;
    var first = createRole(trusting(ACCOUNT));
    var stored = binding.boundPolicy(allowing(arn));
    assertEquals(
        Decision.ALLOW, decision(stored, session(Principal.Type.ASSUMED_ROLE, SESSION, ROLE)));
    iam.call("DeleteRole", "RoleName", "build");
    createRole(trusting(ACCOUNT));
    var successor = session(Principal.Type.ASSUMED_ROLE, SESSION, ROLE);
    assertEquals(Decision.NO_MATCH, decision(stored, successor));
    assertEquals(Decision.ALLOW, decision(binding.boundPolicy(allowing(arn)), successor));
    var shown = binding.shownPolicy(stored);
    assertEquals(allowing(named.equals("role") ? first : first + ":one"), shown);
    assertEquals(shown, binding.shownPolicy(binding.lenient().boundPolicy(shown)));
  }

  @Test
  void denyFollowsARenamedUserIntoItsFederatedSessions() {
    iam.createUser("bob");
    rename("bob", "rob");
    var guest = "arn:aws:sts::" + ACCOUNT + ":federated-user/one";
    assertEquals(
        Decision.DENY,
        decision(
            naming("Deny", "Principal", "'" + BOB + "'"),
            session(Principal.Type.FEDERATED_USER, guest, arn("user/rob"))));
  }

  private String shownTrust() {
    var role = structure(iam.call("GetRole", "RoleName", "build"), "Role");
    return URLDecoder.decode(text(role, "AssumeRolePolicyDocument"), StandardCharsets.UTF_8);
  }

  @Test
  void trustPoliciesAreBoundAndShown() {
    iam.createUser("bob");
    var second = iam.recreateUser("bob");
    createRole(trusting(BOB));
    assertEquals(trusting(BOB), shownTrust());
    iam.recreateUser("bob");
    assertEquals(trusting(second), shownTrust());
    iam.call("UpdateAssumeRolePolicy", "RoleName", "build", "PolicyDocument", trusting(BOB));
    rename("bob", "rob");
    assertEquals(trusting(arn("user/rob")), shownTrust());
  }

  @Test
  void deletionThatLosesARaceEndsNoGeneration() {
    iam.createUser("bob");
    iam.ring.beforeNextWrite(() -> iam.call("CreateAccessKey", "UserName", "bob"));
    assertEquals(Code.DeleteConflict, iam.refused("DeleteUser", "UserName", "bob"));
    assertEquals(Decision.ALLOW, decision(allowing(BOB), iam.user("bob")));
  }

  @Test
  void nodeThatHasNotCaughtUpBindsNoUser() {
    iam.ring.complete(false);
    var refused = assertThrows(IamException.class, () -> binding.boundPolicy(allowing(BOB)));
    assertEquals(Code.ServiceUnavailable, refused.code());
    assertEquals(allowing(ACCOUNT), binding.boundPolicy(allowing(ACCOUNT)));
  }

  @Test
  void historyOfOneNameIsLimitedAndStillCounts() {
    iam.createUser("bob");
    for (int times = 0; times <= ArnHistory.HOLDERS_KEPT; times++) {
      iam.recreateUser("bob");
    }
    assertEquals(ArnHistory.HOLDERS_KEPT, new ArnHistory(iam.ring).holders(BOB).lastIds().size());
    var shown = binding.shownPolicy(allowing(BOB));
    assertEquals(allowing(BOB + "#0"), shown);
    assertEquals(Decision.NO_MATCH, decision(binding.boundPolicy(shown), iam.user("bob")));
  }

  @Test
  void renamingsOfOneUserAreLimited() {
    iam.createUser("u0");
    for (int times = 0; times < ArnHistory.RENAMES_MAX; times++) {
      rename("u" + times, "u" + (times + 1));
    }
    assertEquals(
        Code.LimitExceeded,
        iam.refused("UpdateUser", "UserName", "u" + ArnHistory.RENAMES_MAX, "NewPath", "/x/"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{", "{\"Principal\":{\"AWS\":[]}}", "{\"Principal\":{\"AWS\":[1]}}"})
  void malformedTextIsLeftToTheParser(String text) {
    assertEquals(text, binding.boundPolicy(text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"user/bob", "user/team/Bob", "user/other/bob", "user/team/bob#1"})
  void nearMissOfAUserIsRefused(String resource) {
    iam.call("CreateUser", "UserName", "bob", "Path", "/team/");
    var right = allowing(arn("user/team/bob"));
    assertSame(right, binding.boundPolicy(right));
    assertThrows(PolicySyntaxException.class, () -> binding.boundPolicy(allowing(arn(resource))));
  }
}
