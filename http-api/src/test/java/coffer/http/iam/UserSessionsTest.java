package coffer.http.iam;

import static coffer.http.fakes.Samples.ACCOUNT;
import static coffer.http.iam.TwoAccounts.ALL;
import static coffer.http.iam.TwoAccounts.ROOT;
import static coffer.http.iam.TwoAccounts.denyIf;
import static coffer.http.iam.TwoAccounts.policy;
import static coffer.http.iam.TwoAccounts.tags;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Exception;
import coffer.http.iam.TwoAccounts.Answer;
import coffer.http.iam.TwoAccounts.Keys;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** GetFederationToken and GetSessionToken. */
final class UserSessionsTest {
  private static final String ONLY_FEDERATION =
      "{'Effect':'Allow','Action':'sts:GetFederationToken','Resource':'*'}";

  private final TwoAccounts cloud = new TwoAccounts();
  private final Keys ann = cloud.user(ROOT, "ann", policy(ALL));
  private final String role =
      cloud.role(
          policy("{'Effect':'Allow','Principal':{'AWS':'*'},'Action':'sts:*'}"), policy(ALL));

  private Answer federate(Keys user, String... more) {
    return cloud.sts(
        user, "GetFederationToken", "Name=guest", "Policy=" + policy(ALL), String.join("&", more));
  }

  @Test
  void federatedUserCallsNothingOfIamAndStsButGetCallerIdentity() {
    for (var guest : List.of(federate(ann).keys(), federate(ROOT).keys())) {
      assertTrue(cloud.reads(guest));
      assertEquals(ACCOUNT + ":guest", cloud.sts(guest, "GetCallerIdentity").text("UserId"));
      for (var answer :
          List.of(
              cloud.iam(guest, "CreateAccessKey", "UserName=ann"),
              cloud.iam(guest, "ListUsers"),
              cloud.assume(guest, role),
              cloud.sts(guest, "GetSessionToken"),
              cloud.sts(guest, "GetAccessKeyInfo", "AccessKeyId=" + ann.id()),
              federate(guest))) {
        answer.refused("AccessDenied", "federated user");
      }
    }
  }

  @Test
  void federationTagsNeedPermission() {
    var bob = cloud.user(ROOT, "bob", policy(ONLY_FEDERATION));
    assertEquals(ACCOUNT + ":guest", federate(bob).text("FederatedUserId"));
    federate(bob, tags("team=red"))
        .refused("AccessDenied", "no identity-based policy allows the sts:TagSession action");
  }

  @Test
  void federatedUserHasTagsOfItsUser() {
    var policy =
        policy(
            ONLY_FEDERATION,
            ALL,
            denyIf("aws:PrincipalTag/team", "out").replace("'Action':'*'", "'Action':'s3:*'"));
    var bob = cloud.user(ROOT, "bob", policy, tags("Team=out", "site=a"));
    assertFalse(cloud.reads(federate(bob).keys()));
    var retagged = federate(bob, tags("team=in")).keys();
    assertEquals(Map.of("team", "in", "site", "a"), cloud.principal(retagged).tags());
  }

  @Test
  void sessionsHaveBoundaryOfTheirUser() {
    var document = "PolicyDocument=" + policy(ONLY_FEDERATION);
    var boundary = cloud.iam(ROOT, "CreatePolicy", "PolicyName=b", document).text("Arn");
    var bob = cloud.user(ROOT, "bob", policy(ALL), "PermissionsBoundary=" + boundary);
    assertFalse(cloud.reads(federate(bob).keys()));
    assertFalse(cloud.reads(cloud.sts(bob, "GetSessionToken").keys()));
  }

  @Test
  void federatedUserWithoutPolicyMayDoNothing() {
    assertFalse(cloud.reads(cloud.sts(ann, "GetFederationToken", "Name=guest").keys()));
  }

  @Test
  void sessionTokenAssumesRolesAndCallsIam() {
    var session = cloud.sts(ann, "GetSessionToken").keys();
    assertTrue(cloud.reads(cloud.assume(session, role).keys()));
    assertEquals("ann", cloud.iam(session, "GetUser").text("UserName"));
    for (var answer :
        List.of(
            cloud.sts(session, "GetSessionToken"),
            cloud.sts(session, "GetAccessKeyInfo", "AccessKeyId=" + ann.id()),
            federate(session),
            federate(cloud.assume(ann, role).keys()))) {
      answer.refused("AccessDenied", "session credentials");
    }
  }

  @Test
  void codeOfMfaIsRefused() {
    cloud
        .sts(ann, "GetSessionToken", "SerialNumber=GAHT12345678", "TokenCode=123456")
        .refused("AccessDenied", "SerialNumber and TokenCode");
  }

  @Test
  void parametersOfOtherOperationsHaveNoEffect() {
    var stray = "ExternalId=secret&RoleSessionName=secret&SourceIdentity=secret";
    var session = cloud.sts(ann, "GetSessionToken", tags("team=red"), stray).keys();
    assertEquals(Map.of(), cloud.principal(session).tags());
    for (var key : List.of("sts:ExternalId", "sts:RoleSessionName", "sts:SourceIdentity")) {
      var onlyWith = denyIf(key, "secret").replace("Deny", "Allow");
      var user = cloud.user(ROOT, key.substring(4), policy(onlyWith));
      federate(user, stray).refused("AccessDenied", "sts:GetFederationToken");
    }
  }

  @Test
  void accessKeyInfoNamesTheAccountOfATemporaryKey() {
    var session = cloud.assume(ann, role).keys();
    assertEquals(
        ACCOUNT,
        cloud.sts(session, "GetAccessKeyInfo", "AccessKeyId=" + session.id()).text("Account"));
    cloud
        .sts(ann, "GetAccessKeyInfo", "AccessKeyId=AKIAAAAAAAAAAAAAAAAA")
        .refused("ValidationError", "not known");
  }

  @Test
  void accessKeyInfoNamesTheAccountOfAnotherHoldersTemporaryKey() {
    var assumedByOther =
        cloud.assume(cloud.user(TwoAccounts.OTHER_ROOT, "bob", policy(ALL)), role).keys();
    var ofOther = cloud.sts(TwoAccounts.OTHER_ROOT, "GetSessionToken").keys();
    assertEquals(ACCOUNT, accountOf(assumedByOther.id()).text("Account"), "that of the role");
    assertEquals(ACCOUNT, accountOf(federate(ann).keys().id()).text("Account"));
    assertEquals(TwoAccounts.OTHER, accountOf(ofOther.id()).text("Account"));
    accountOf("ASIAAAAAAAAAAAAAAAAA").refused("ValidationError", "ask its holder");
  }

  private Answer accountOf(String accessKeyId) {
    return cloud.sts(ann, "GetAccessKeyInfo", "AccessKeyId=" + accessKeyId);
  }

  @Test
  void accessKeyInfoCanBeDenied() {
    var id = "AccessKeyId=" + ann.id();
    var bob = cloud.user(ROOT, "bob", policy(ONLY_FEDERATION));
    assertEquals(ACCOUNT, cloud.sts(bob, "GetAccessKeyInfo", id).text("Account"));
    var eve = cloud.user(ROOT, "eve", policy(ALL.replace("Allow", "Deny")));
    cloud.sts(eve, "GetAccessKeyInfo", id).refused("AccessDenied", "explicit deny");
  }

  @Test
  void sessionsOfDeletedUserDoNotReturnWithItsName() {
    var sessions = List.of(cloud.sts(ann, "GetSessionToken").keys(), federate(ann).keys());
    sessions.forEach(session -> assertTrue(cloud.reads(session)));
    cloud.iam(ROOT, "DeleteAccessKey", "UserName=ann", "AccessKeyId=" + ann.id()).text("RequestId");
    cloud.iam(ROOT, "DeleteUserPolicy", "UserName=ann", "PolicyName=p").text("RequestId");
    cloud.iam(ROOT, "DeleteUser", "UserName=ann").text("RequestId");
    cloud.user(ROOT, "ann", policy(ALL));
    sessions.forEach(session -> assertThrows(S3Exception.class, () -> cloud.principal(session)));
  }
}
