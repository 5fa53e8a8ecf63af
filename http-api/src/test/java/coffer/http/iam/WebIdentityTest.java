package coffer.http.iam;

import static coffer.http.fakes.Samples.ACCOUNT;
import static coffer.http.iam.TwoAccounts.ALL;
import static coffer.http.iam.TwoAccounts.NOBODY;
import static coffer.http.iam.TwoAccounts.ROOT;
import static coffer.http.iam.TwoAccounts.denyIf;
import static coffer.http.iam.TwoAccounts.policy;
import static coffer.http.iam.TwoAccounts.tags;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.fakes.FakeProvider;
import coffer.http.fakes.Samples;
import coffer.http.iam.TwoAccounts.Answer;
import coffer.http.iam.TwoAccounts.Keys;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In the claims of these tests, {@code ~} stands for {@code https://aws.amazon.com/}. */
final class WebIdentityTest {
  private static final String ACTION = "AssumeRoleWithWebIdentity";

  @AutoClose private final FakeProvider provider = new FakeProvider();
  private final TwoAccounts cloud = new TwoAccounts();
  private final String issuer = provider.url().substring("http://".length());
  private final String providerArn =
      cloud
          .iam(
              ROOT,
              "CreateOpenIDConnectProvider",
              "Url=" + provider.url(),
              "ClientIDList.member.1=app&ClientIDList.member.2=shop")
          .text("OpenIDConnectProviderArn");

  private Keys signer = NOBODY;

  private String trusts(String action, String more) {
    return policy(
        "{'Effect':'Allow','Principal':{'Federated':'%s'},'Action':'sts:%s'%s}"
            .formatted(providerArn, action, more));
  }

  private String role(String action) {
    return cloud.role(trusts(action, ""), policy(ALL));
  }

  private String roleIf(String key, String value) {
    var condition = ",'Condition':{'ForAnyValue:StringEquals':{'%s':'%s'}}".formatted(key, value);
    return cloud.role(trusts("*", condition), policy(ALL));
  }

  private Answer signIn(String role, String claims, String... more) {
    var json =
        "{'iss':'%s','sub':'pod','exp':%d%s%s}"
            .formatted(
                provider.url(),
                Samples.NOW.getEpochSecond() + 60,
                claims.contains("'aud'") ? "" : ",'aud':'app'",
                claims.isEmpty() ? "" : "," + claims.replace("~", "https://aws.amazon.com/"));
    var token =
        FakeProvider.token(Map.of("alg", "RS256"), json.replace('\'', '"'), FakeProvider.RSA);
    var others = "RoleSessionName=web&" + String.join("&", more);
    return cloud.sts(signer, ACTION, "RoleArn=" + role, "WebIdentityToken=" + token, others);
  }

  @Test
  void parametersCannotSetWhatOnlyTokensSay() {
    var stray = tags("team=red") + "&SourceIdentity=boss&ExternalId=secret";
    var session = cloud.principal(signIn(role("*"), "", stray).keys());
    assertEquals(Map.of(), session.tags());
    assertTrue(session.session().orElseThrow().sourceIdentity().isEmpty());
    signIn(roleIf("aws:RequestTag/team", "red"), "", stray).refused("AccessDenied", "trust policy");
    signIn(roleIf("sts:ExternalId", "secret"), "", stray).refused("AccessDenied", "trust policy");
    signIn(role("*"), "", "ProviderId=www.amazon.com").refused("ValidationError", "ProviderId");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'~tags':{'principal_tags':{'team':['red'],'site':['a']},'transitive_tag_keys':['team']}",
        "'~tags':[{'principal_tags':{'team':'red','site':'a'},'transitive_tag_keys':['TEAM']}]",
        "'~tags/principal_tags/team':'red','~tags/principal_tags/site':'a',"
            + "'~tags/transitive_tag_keys':['team']"
      })
  void tagsComeFromToken(String claims) {
    signIn(role(ACTION), claims).refused("AccessDenied", "sts:TagSession");
    var first = signIn(roleIf("aws:RequestTag/team", "red"), claims).keys();
    assertEquals(Map.of("team", "red", "site", "a"), cloud.principal(first).tags());
    var trust = "{'Effect':'Allow','Principal':{'AWS':'" + ACCOUNT + "'},'Action':'sts:*'}";
    var second = cloud.assume(first, cloud.role(policy(trust), policy(ALL))).keys();
    assertEquals(Map.of("team", "red"), cloud.principal(second).tags());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'~tags':'team=red'",
        "'~tags':{'principal_tag':{'team':['red']}}",
        "'~tags':{'principal_tags':['team']}",
        "'~tags':{'principal_tags':{'team':['red','blue']}}",
        "'~tags':{'principal_tags':{'team':[]}}",
        "'~tags':{'principal_tags':{'team':[1]}}",
        "'~tags':{'principal_tags':{'team':null}}",
        "'~tags':{'principal_tags':{'aws:team':'red'}}",
        "'~tags':{'principal_tags':{'team':'red'}},'~tags/principal_tags/Team':'blue'",
        "'~tags/principal_tags/team':'r*d'",
        "'~tags/transitive_tag_keys':['team']",
        "'~source_identity':'Ann Lee'",
        "'~source_identity':7"
      })
  void malformedClaimsAreNotLeftOut(String claims) {
    signIn(role("*"), claims).refused("InvalidIdentityToken", "https://aws.amazon.com/");
  }

  @Test
  void signatureNeitherHelpsNorHinders() {
    signer = ROOT;
    assertTrue(cloud.reads(signIn(role(ACTION), "").keys()));
    signIn(role("AssumeRole"), "").refused("AccessDenied", "trust policy");
  }

  @Test
  void sourceIdentityComesFromToken() {
    var claim = "'~source_identity':'ann@example.com'";
    signIn(role(ACTION), claim).refused("AccessDenied", "sts:SetSourceIdentity");
    var answer = signIn(roleIf("sts:SourceIdentity", "ann@example.com"), claim);
    assertEquals("ann@example.com", answer.text("SourceIdentity"));
  }

  @Test
  void audienceIsClientThatTokenWasIssuedTo() {
    var forShop = "'aud':['app','shop'],'azp':'shop'";
    signIn(roleIf(issuer + ":aud", "app"), forShop).refused("AccessDenied", "trust policy");
    assertEquals("shop", signIn(roleIf(issuer + ":aud", "shop"), forShop).text("Audience"));
    assertEquals("shop", signIn(roleIf(issuer + ":oaud", "app"), forShop).text("Audience"));
    assertEquals("app", signIn(role(ACTION), "'aud':['wiki','app']").text("Audience"));
  }

  @Test
  void trustPolicySeesEveryClaim() {
    assertTrue(cloud.reads(signIn(roleIf(issuer + ":groups", "b"), "'groups':['a','b']").keys()));
    assertTrue(cloud.reads(signIn(roleIf(issuer + ":runId", "7"), "'runId':7").keys()));
    signIn(roleIf(issuer + ":sub", "admin"), "'Sub':'admin'").refused("AccessDenied", ACTION);
    signIn(roleIf(issuer + ":ref", "b"), "'ref':'a','Ref':'b'").refused("AccessDenied", ACTION);
  }

  @Test
  void holderOfTokenIsNoIdentityOfTheAccount() {
    signIn(roleIf("aws:PrincipalAccount", ACCOUNT), "").refused("AccessDenied", ACTION);
    var ofAccount = "{'Effect':'Allow','Principal':{'AWS':'" + ACCOUNT + "'},'Action':'sts:*'}";
    signIn(cloud.role(policy(ofAccount), policy(ALL)), "").refused("AccessDenied", ACTION);
  }

  @Test
  void sessionKeepsProviderAndSubject() {
    for (var denial :
        List.of(denyIf(issuer + ":sub", "pod"), denyIf("aws:FederatedProvider", providerArn))) {
      assertFalse(
          cloud.reads(signIn(cloud.role(trusts(ACTION, ""), policy(ALL, denial)), "").keys()));
    }
  }

  @Test
  void signInsAreEventsOfRolesOwner() {
    var role = roleIf("aws:RequestTag/team", "red");
    signIn(role, "'~tags/principal_tags/team':'red'").keys();
    signIn(role, "").refused("AccessDenied", "trust policy");
    signIn(role, "'aud':'wiki'").refused("InvalidIdentityToken", "audience");
    var events = cloud.events(ACCOUNT, ACTION);
    // Nobody is named by a token that has not been verified.
    assertEquals(
        List.of("pod", "pod", ""),
        events.stream().map(event -> event.at("/userIdentity/userName").asText()).toList());
    var first = events.getFirst();
    assertEquals(providerArn, first.at("/userIdentity/identityProvider").asText());
    assertEquals(role, first.at("/resources/0/ARN").asText());
    assertEquals("red", first.at("/requestParameters/principalTags/team").asText());
    assertFalse(events.toString().contains("eyJ"));
  }
}
