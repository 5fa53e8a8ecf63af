package coffer.http.iam;

import coffer.http.auth.oidc.ClientRegistration;
import coffer.http.auth.oidc.IdentityToken;
import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.directory.AwsManagedPolicies;
import coffer.iam.directory.IamDirectory;
import coffer.iam.record.Identity;
import coffer.iam.record.IdentityProvider;
import coffer.iam.record.ManagedPolicy;
import coffer.store.identity.SignOnRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What the settings for single sign-on give to the holder of a token. */
record SignOnAccess(SignOnSettings settings, IamDirectory directory) {

  /** The configured provider, which need not be registered in IAM. */
  IdentityProvider provider() {
    var url = settings.client().issuer();
    return new IdentityProvider(
        settings.account(),
        url.substring(url.indexOf("://") + "://".length()),
        url,
        Stream.concat(Stream.of(settings.client()), settings.deviceClient().stream())
            .map(ClientRegistration::clientId)
            .toList(),
        List.of(),
        0,
        Map.of());
  }

  String roleArn() {
    return SignOnRole.arn(settings.account());
  }

  /** The role without policies, for the record of a sign-in that has not got further. */
  Identity bareRole() {
    return role(List.of());
  }

  /**
   * The role with the policies that a verified token maps to; empty if there are none.
   *
   * @throws IamException AccessDenied if one does not exist: it may be the one that denies
   */
  Optional<Identity> role(IdentityToken token) {
    var policies = settings.mapping().of(token).stream().map(this::policyArn).distinct().toList();
    if (policies.isEmpty()) {
      return Optional.empty();
    }
    if (directory.identity(Identity.Kind.ROLE, settings.account(), SignOnRole.NAME).isPresent()) {
      throw new IamException(
          Code.AccessDenied,
          "Single sign-on needs the role name %s, which a role in account %s has. Delete that role."
              .formatted(SignOnRole.NAME, settings.account()));
    }
    return Optional.of(role(policies));
  }

  private Identity role(List<String> policies) {
    return SignOnRole.of(settings.account(), policies, (int) settings.duration().toSeconds());
  }

  /** AWS's come first, so that nobody replaces one by creating a policy of its name. */
  private String policyArn(String name) {
    return AwsManagedPolicies.all().stream()
        .filter(policy -> policy.name().equals(name))
        .findFirst()
        .or(() -> directory.policy(settings.account(), name).map(found -> found.value()))
        .map(ManagedPolicy::arn)
        .orElseThrow(
            () ->
                new IamException(
                    Code.AccessDenied,
                    "The sign-on settings name the policy %s, which does not exist in account %s."
                        .formatted(name, settings.account())));
  }

  /**
   * The refusal of a person who gets nothing.
   *
   * @param ofRoles why listed roles are not offered
   */
  IamException nothingFor(IdentityToken token, List<String> ofRoles) {
    var reasons = new ArrayList<>(settings.mapping().misses(token));
    ofRoles.stream().distinct().forEach(reasons::add);
    return new IamException(
        Code.AccessDenied,
        "%s has no access to this server. %s"
            .formatted(PersonName.of(token).shown(), String.join(" ", reasons))
            .strip());
  }
}
