package coffer.http.iam;

import static coffer.http.fakes.Samples.ACCOUNT;
import static coffer.http.iam.TwoAccounts.ALL;
import static coffer.http.iam.TwoAccounts.NOBODY;
import static coffer.http.iam.TwoAccounts.ROOT;
import static coffer.http.iam.TwoAccounts.policy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.auth.oidc.ClientRegistration;
import coffer.http.error.S3Exception;
import coffer.http.fakes.FakeProvider;
import coffer.http.fakes.Samples;
import coffer.http.iam.TwoAccounts.Answer;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** AssumeRoleWithWebIdentity with the policies that a token's claims map to. */
final class SignOnTest {
  private static final String ACTION = "AssumeRoleWithWebIdentity";
  private static final String READER = "AmazonS3ReadOnlyAccess";
  private static final String DENY = policy("{'Effect':'Deny','Action':'s3:*','Resource':'*'}");

  @AutoClose private final FakeProvider provider = new FakeProvider();

  private final TwoAccounts cloud =
      new TwoAccounts(
          Optional.of(
              new SignOnSettings(
                  "Example",
                  new ClientRegistration(provider.url(), "app", Optional.empty()),
                  Optional.empty(),
                  List.of("openid"),
                  true,
                  ACCOUNT,
                  new PolicyMapping(
                      "groups",
                      Map.of("cn=staff,o=x", List.of(READER), "barred", List.of("bar")),
                      "policy",
                      List.of(READER, "IAMReadOnlyAccess")),
                  List.of(),
                  Duration.ofMinutes(30))));

  private KeyPair signer = FakeProvider.RSA;
  private String issuer = provider.url();
  private String client = "app";

  private Answer signIn(String claims, String... more) {
    var json =
        "{'iss':'%s','sub':'7','aud':'%s','exp':%d,'preferred_username':'ann',%s}"
            .formatted(issuer, client, Samples.NOW.getEpochSecond() + 60, claims);
    var token = FakeProvider.token(Map.of("alg", "RS256"), json.replace('\'', '"'), signer);
    return cloud.sts(NOBODY, ACTION, "WebIdentityToken=" + token, String.join("&", more));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'groups':['other','cn=staff,o=x']",
        "'groups':'cn=staff,o=x'",
        "'policy':['AdministratorAccess','AmazonS3ReadOnlyAccess']",
        "'policy':'AdministratorAccess, AmazonS3ReadOnlyAccess'"
      })
  void listedClaimsGiveTheirPoliciesAndNoOthers(String claims) {
    var keys = signIn(claims).keys();
    assertTrue(cloud.reads(keys));
    cloud.iam(keys, "ListUsers").refused("AccessDenied", "assumed-role/CofferSignOn/ann");
    assertEquals(cloud.principal(keys).policies(), cloud.inBucketSession(keys).policies());
  }

  @Test
  void tokenThatMapsToNothingIsRefused() {
    signIn("'groups':['sales']").refused("AccessDenied", "claim groups (sales) is listed");
    signIn("'policy':'AdministratorAccess'").refused("AccessDenied", "ann has no access");
    signIn("'policy':{'a':1}").refused("AccessDenied", "nothing in the claim groups");
  }

  @Test
  void onlyTheConfiguredProviderAndClientCount() {
    var claims = "'policy':'" + READER + "'";
    client = "wiki";
    signIn(claims).refused("InvalidIdentityToken", "audience");
    client = "app";
    issuer = provider.url() + "/other";
    signIn(claims).refused("InvalidIdentityToken", "issuer");
    issuer = provider.url();
    signer = FakeProvider.keyPair("RSA", 1024);
    signIn(claims).refused("InvalidIdentityToken", "signature");
  }

  @Test
  void denialIsNeverLeftOut() {
    var claims = "'groups':['barred'],'policy':'" + READER + "'";
    signIn(claims).refused("AccessDenied", "policy bar, which does not exist");
    var arn =
        cloud.iam(ROOT, "CreatePolicy", "PolicyName=bar", "PolicyDocument=" + DENY).text("Arn");
    var keys = signIn(claims).keys();
    assertFalse(cloud.reads(keys));
    cloud.iam(ROOT, "DeletePolicy", "PolicyArn=" + arn).text("RequestId");
    assertThrows(S3Exception.class, () -> cloud.principal(keys));
  }

  @Test
  void parametersOnlyNarrow() {
    var claims = "'policy':'IAMReadOnlyAccess'";
    assertFalse(cloud.reads(signIn(claims, "Policy=" + policy(ALL)).keys()));
    assertFalse(cloud.reads(signIn("'policy':'" + READER + "'", "Policy=" + DENY).keys()));
    signIn(claims, "DurationSeconds=1801").refused("ValidationError", "DurationSeconds");
    var role = "RoleArn=arn:aws:iam::" + ACCOUNT + ":role/CofferSignOn";
    assertTrue(signIn(claims, role, "RoleSessionName=boss").text("Arn").endsWith("/ann"));
  }

  @Test
  void storedRoleOfTheSameNameIsNotImpersonated() {
    var trust = policy("{'Effect':'Allow','Principal':{'AWS':'*'},'Action':'sts:AssumeRole'}");
    cloud
        .iam(ROOT, "CreateRole", "RoleName=CofferSignOn", "AssumeRolePolicyDocument=" + trust)
        .text("Arn");
    signIn("'policy':'" + READER + "'").refused("AccessDenied", "Delete that role");
  }

  @Test
  void auditLogNamesThePerson() {
    signIn("'policy':'" + READER + "'").keys();
    signIn("'policy':'none'").refused("AccessDenied", "no access");
    var events = cloud.events(ACCOUNT, ACTION);
    assertEquals(
        List.of("ann", "ann"),
        events.stream().map(event -> event.at("/userIdentity/userName").asText()).toList());
    assertTrue(
        events.getFirst().at("/requestParameters/mappedPolicies").toString().contains(READER));
  }

  @Test
  void namesOfSessionsAreValidAndDiffer() {
    assertEquals("ann@example.com", new PersonName("ann@example.com").ofSession());
    assertTrue(new PersonName("Zoë Ng").ofSession().matches("Zoe_Ng-[0-9a-f]{16}"));
    assertNotEquals(new PersonName("李").ofSession(), new PersonName("王").ofSession());
    assertEquals(64, new PersonName("a".repeat(200)).ofSession().length());
  }
}
