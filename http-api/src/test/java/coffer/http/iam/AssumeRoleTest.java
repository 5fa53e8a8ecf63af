package coffer.http.iam;

import static coffer.http.fakes.Samples.ACCOUNT;
import static coffer.http.iam.TwoAccounts.ALL;
import static coffer.http.iam.TwoAccounts.OTHER;
import static coffer.http.iam.TwoAccounts.OTHER_ROOT;
import static coffer.http.iam.TwoAccounts.ROOT;
import static coffer.http.iam.TwoAccounts.denyIf;
import static coffer.http.iam.TwoAccounts.policy;
import static coffer.http.iam.TwoAccounts.tags;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Exception;
import coffer.http.iam.TwoAccounts.Keys;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AssumeRoleTest {
  private static final String TRANSITIVE = "TransitiveTagKeys.member.1=";

  private final TwoAccounts cloud = new TwoAccounts();
  private final Keys ann = cloud.user(ROOT, "ann", policy(ALL));
  private final String open = role(policy(ALL));

  private static String trusts(String account, String action) {
    return "{'Effect':'Allow','Principal':{'AWS':'%s'},'Action':'sts:%s'}"
        .formatted(account, action);
  }

  private static String trustsIf(String action, String condition) {
    return trusts(ACCOUNT, action).replaceFirst("}$", ",'Condition':" + condition + "}");
  }

  private String role(String policy, String... more) {
    return cloud.role(policy(trusts(ACCOUNT, "*")), policy, more);
  }

  private String trusting(String... statements) {
    return cloud.role(policy(statements), policy(ALL));
  }

  @Test
  void sessionTagReplacesTagOfRoleWhateverItsCase() {
    var role = role(policy(ALL), tags("Team=red", "site=a"));
    var session = cloud.assume(ann, role, tags("team=blue")).keys();
    assertEquals(Map.of("team", "blue", "site", "a"), cloud.principal(session).tags());
  }

  @Test
  void onlyTransitiveTagsPassAlongChain() {
    var first = cloud.assume(ann, open, tags("Star=1", "moon=1"), TRANSITIVE + "star").keys();
    var second = cloud.assume(first, role(policy(ALL), tags("sun=2")), tags("moon=2")).keys();
    assertEquals(Map.of("Star", "1", "moon", "2", "sun", "2"), cloud.principal(second).tags());
    var last = role(policy(ALL, denyIf("aws:PrincipalTag/star", "1")), tags("STAR=3"));
    var third = cloud.assume(second, last).keys();
    assertEquals(Map.of("Star", "1"), cloud.principal(third).tags());
    assertFalse(cloud.reads(third));
    assertTrue(cloud.reads(cloud.assume(ann, last).keys()));
    var event = cloud.events(ACCOUNT, "AssumeRole").get(2);
    assertEquals("1", event.at("/requestParameters/incomingTransitiveTags/Star").asText());
  }

  @Test
  void transitiveTagCannotBeReplacedOrShed() {
    var red = cloud.assume(ann, open, tags("tenant=red"), TRANSITIVE + "tenant").keys();
    cloud.assume(red, open, tags("TENANT=blue")).refused("InvalidParameterValue", "conflicts");
    cloud
        .assume(red, trusting(trusts(ACCOUNT, "AssumeRole")))
        .refused("AccessDenied", "sts:TagSession");
  }

  @Test
  void trustPolicyJudgesInheritedTagsLikePassedOnes() {
    var strict =
        trusting(
            trusts(ACCOUNT, "AssumeRole"),
            trustsIf("TagSession", "{'ForAllValues:StringEquals':{'aws:TagKeys':'team'}}"));
    assertTrue(cloud.reads(cloud.assume(ann, strict, tags("team=a")).keys()));
    cloud.assume(ann, strict, tags("admin=yes")).refused("AccessDenied", "sts:TagSession");
    var smuggler = cloud.assume(ann, open, tags("admin=yes"), TRANSITIVE + "admin").keys();
    cloud.assume(smuggler, strict).refused("AccessDenied", "sts:TagSession");
  }

  @Test
  void sourceIdentityStaysAlongChain() {
    var first = cloud.assume(ann, open, "SourceIdentity=intern");
    assertEquals("intern", first.text("SourceIdentity"));
    var guarded = role(policy(ALL, denyIf("aws:SourceIdentity", "intern")));
    var second = cloud.assume(first.keys(), guarded);
    assertEquals("intern", second.text("SourceIdentity"));
    assertFalse(cloud.reads(second.keys()));
    assertTrue(cloud.reads(cloud.assume(ann, guarded, "SourceIdentity=boss").keys()));
    var event = cloud.events(ACCOUNT, "AssumeRole").get(1);
    assertEquals("intern", event.at("/userIdentity/sessionContext/sourceIdentity").asText());
    assertEquals(open, event.at("/userIdentity/sessionContext/sessionIssuer/arn").asText());
    assertTrue(cloud.reads(cloud.assume(first.keys(), open, "SourceIdentity=intern").keys()));
    cloud
        .assume(first.keys(), open, "SourceIdentity=boss")
        .refused("ValidationError", "already set");
  }

  @Test
  void sourceIdentityNeedsPermissionOnBothSides() {
    var plain = trusting(trusts(ACCOUNT, "AssumeRole"));
    var cause = "no role trust policy allows the sts:SetSourceIdentity action";
    cloud.assume(ann, plain, "SourceIdentity=ann").refused("AccessDenied", cause);
    var named = cloud.assume(ann, open, "SourceIdentity=ann").keys();
    cloud.assume(named, plain).refused("AccessDenied", cause);
    var bob =
        cloud.user(ROOT, "bob", policy(ALL.replace("'Action':'*'", "'Action':'sts:AssumeRole'")));
    cloud
        .assume(bob, open, "SourceIdentity=bob")
        .refused(
            "AccessDenied", "no identity-based policy allows the sts:SetSourceIdentity action");
  }

  @Test
  void sessionOfDirectoryBucketHasPropertiesOfItsCreator() {
    var keys =
        cloud
            .assume(
                ann,
                open,
                tags("a=1"),
                TRANSITIVE + "a",
                "SourceIdentity=ann",
                "Policy=" + policy(ALL))
            .keys();
    assertEquals(cloud.principal(keys), cloud.inBucketSession(keys));
  }

  @ParameterizedTest
  @CsvSource({
    "sts:ExternalId, secret, ExternalId=secret",
    "sts:SourceIdentity, ann, SourceIdentity=ann",
    "sts:DurationSeconds, 900, DurationSeconds=0900",
    "aws:RequestTag/team, a, Tags.member.1.Key=Team&Tags.member.1.Value=a",
    "sts:TransitiveTagKeys, a,"
        + " Tags.member.1.Key=a&Tags.member.1.Value=&TransitiveTagKeys.member.1=A"
  })
  void trustPolicyHasKeysOfTheRequest(String key, String value, String parameters) {
    var role =
        trusting(trustsIf("*", "{'ForAnyValue:StringEquals':{'%s':'%s'}}".formatted(key, value)));
    cloud.assume(ann, role).refused("AccessDenied", "no role trust policy allows");
    assertTrue(cloud.reads(cloud.assume(ann, role, parameters).keys()));
  }

  @ParameterizedTest
  @CsvSource({
    "SerialNumber=GAHT12345678, AccessDenied, SerialNumber",
    "TokenCode=123456, AccessDenied, TokenCode",
    "ProvidedContexts.member.1.ProviderArn=arn, ValidationError, ProvidedContexts",
    "ExternalId=a b, ValidationError, externalId",
    "SourceIdentity=aws:me, ValidationError, sourceIdentity",
    "SourceIdentity=a, ValidationError, sourceIdentity",
    "DurationSeconds=3601, ValidationError, MaxSessionDuration",
    "Policy={}, MalformedPolicyDocument, ''",
    "TransitiveTagKeys.member.1=a, InvalidParameterValue, TransitiveTagKeys",
    "Tags.member.1.Key=AWS:a, InvalidParameterValue, reserved",
    "Tags.member.1.Key=a*, ValidationError, tags",
    "Tags.member.1.Key=a&Tags.member.2.Key=A, InvalidParameterValue, Duplicate"
  })
  void wrongParametersAreNamed(String parameters, String code, String cause) {
    cloud.assume(ann, open, parameters).refused(code, cause);
  }

  @Test
  void sessionPolicyNamesNoPrincipal() {
    var named =
        policy("{'Effect':'Deny','Principal':{'AWS':'111111111111'},'Action':'*','Resource':'*'}");
    cloud.assume(ann, open, "Policy=" + named).refused("MalformedPolicyDocument", "principal");
  }

  @Test
  void tagsAreLimited() {
    var many = IntStream.range(0, 51).mapToObj(at -> at + "=v").toArray(String[]::new);
    cloud.assume(ann, open, tags(many)).refused("ValidationError", "50");
    cloud.assume(ann, open, tags("a=" + "v".repeat(257))).refused("ValidationError", "256");
    assertTrue(
        cloud.reads(cloud.assume(ann, open, tags("k".repeat(128) + "=" + "v".repeat(256))).keys()));
  }

  @Test
  void managedSessionPolicyIsOfRolesAccountAndSessionEndsWithIt() {
    var document = "PolicyDocument=" + policy(ALL);
    var foreign = cloud.iam(OTHER_ROOT, "CreatePolicy", "PolicyName=m", document).text("Arn");
    cloud
        .assume(ann, open, "PolicyArns.member.1.arn=" + foreign)
        .refused("ValidationError", "PolicyArns");
    var own = cloud.iam(ROOT, "CreatePolicy", "PolicyName=m", document).text("Arn");
    var session =
        cloud.assume(ann, open, "Policy=" + policy(ALL), "PolicyArns.member.1.arn=" + own).keys();
    assertTrue(cloud.reads(session));
    cloud.iam(ROOT, "DeletePolicy", "PolicyArn=" + own).text("RequestId");
    assertThrows(S3Exception.class, () -> cloud.principal(session));
  }

  @Test
  void denialDoesNotTellWhetherRoleExists() {
    var sentence =
        "User: arn:aws:iam::000000000000:user/ann is not authorized to perform: sts:AssumeRole on"
            + " resource: %s because no role trust policy allows the sts:AssumeRole action";
    var closed = trusting(trusts(OTHER, "*"));
    cloud.assume(ann, closed).refused("AccessDenied", sentence.formatted(closed));
    cloud.assume(ann, closed + "x").refused("AccessDenied", sentence.formatted(closed + "x"));
  }

  @Test
  void signInFromAnotherAccountIsEventOfBoth() {
    var role = trusting(trusts(OTHER, "*"));
    var guest = cloud.user(OTHER_ROOT, "guest", policy(ALL));
    var session = cloud.assume(guest, role).keys();
    var callers = cloud.events(OTHER, "AssumeRole").getFirst();
    var owners = cloud.events(ACCOUNT, "AssumeRole").getFirst();
    assertEquals("guest", callers.at("/userIdentity/userName").asText());
    assertEquals("AWSAccount", owners.at("/userIdentity/type").asText());
    assertEquals(OTHER, owners.at("/userIdentity/accountId").asText());
    assertEquals(role, owners.at("/resources/0/ARN").asText());
    assertEquals(session.id(), owners.at("/responseElements/credentials/accessKeyId").asText());
    assertEquals(callers.required("sharedEventID"), owners.required("sharedEventID"));
    assertNotEquals(callers.required("eventID"), owners.required("eventID"));
    cloud.assume(guest, open).refused("AccessDenied", "trust policy");
    cloud.assume(ann, open).keys();
    var errors = cloud.events(ACCOUNT, "AssumeRole").stream().map(one -> one.has("errorCode"));
    assertEquals(List.of(false, true, false), errors.toList());
  }
}
