package coffer.http.iam;

import coffer.http.auth.oidc.IdentityToken;
import coffer.http.auth.oidc.TokenVerifier;
import coffer.http.wire.S3Request;
import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.Fields;
import coffer.iam.operation.IamService;
import coffer.iam.record.IdentityProvider;
import coffer.policy.AccessRequest;
import coffer.policy.Verdict;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** AssumeRoleWithWebIdentity: the sign-in by a token of an OpenID Connect provider. */
final class WebIdentityExchange {
  private final IamService iam;
  private final CredentialIssuer issuer;
  private final TokenVerifier verifier;
  private final Clock clock;
  private final String region;

  WebIdentityExchange(IamService iam, CredentialIssuer issuer, Clock clock, String region) {
    this.iam = iam;
    this.issuer = issuer;
    this.verifier = new TokenVerifier(clock);
    this.clock = clock;
    this.region = region;
  }

  /**
   * Exchanges the ID token of a configured OpenID Connect provider for credentials of a role. Fails
   * with IamException.
   */
  CompletionStage<Fields> exchange(StsCall call) {
    var parameters = call.parameters();
    var role = TrustedRole.of(iam, parameters.required("RoleArn", 2048));
    role.identity().ifPresent(call.signIn()::role);
    var asked = SessionRequest.ofWebIdentity(parameters);
    var token = IdentityToken.parse(parameters.required("WebIdentityToken", 20_000));
    if (role.identity().isEmpty()) {
      throw new IamException(Code.AccessDenied, notAuthorized("sts:" + StsOperations.UNSIGNED));
    }
    var provider =
        iam.directory()
            .provider(role.account(), withoutScheme(token.issuer()))
            .map(found -> found.value())
            .filter(found -> sameIssuer(found, token))
            .orElseThrow(
                () ->
                    new IamException(
                        Code.InvalidIdentityToken,
                        "No OpenIDConnect provider found in your account for " + token.issuer()));
    return verifier
        .verify(token, provider)
        .thenApply(verified -> signIn(call, role, asked, new WebIdentity(provider, verified)));
  }

  private Fields signIn(
      StsCall call, TrustedRole role, SessionRequest asked, WebIdentity identity) {
    var provider = identity.provider().arn();
    var client = identity.clients().getFirst();
    var subject = identity.token().subject();
    call.signIn().webIdentity(provider, client, subject);
    var session = asked.with(identity);
    call.signIn().parameter("principalTags", session.tags().values());
    call.signIn().parameter("transitiveTagKeys", session.tags().transitiveKeys());
    session.sourceIdentity().ifPresent(source -> call.signIn().parameter("sourceIdentity", source));
    requireTrusted(role, identity, session, call.request());
    return issuer
        .ofRole(role.identity().orElseThrow(), session, false)
        .with("SubjectFromWebIdentityToken", subject)
        .with("Audience", client)
        .with("Provider", provider);
  }

  private static String withoutScheme(String url) {
    int end = url.indexOf("://");
    var rest = end < 0 ? url : url.substring(end + 3);
    return rest.endsWith("/") ? rest.substring(0, rest.length() - 1) : rest;
  }

  private static boolean sameIssuer(IdentityProvider provider, IdentityToken token) {
    return provider.issuer().equals(withoutScheme(token.issuer()))
        && provider.url().startsWith("https://") == token.issuer().startsWith("https://");
  }

  private static String notAuthorized(String action) {
    return "Not authorized to perform " + action;
  }

  /** Evaluates the trust policy, with the token's claims as {@code ISSUER:sub} and so on. */
  private void requireTrusted(
      TrustedRole role, WebIdentity identity, SessionRequest session, S3Request request) {
    var caller = identity.principal();
    var claims = identity.trustKeys();
    var context =
        new StsContext(caller, clock.instant(), region, request, session, Optional.of(role));
    for (var action : session.actions(StsOperations.UNSIGNED)) {
      var others = context.asking(action, role.arn()).conditions();
      var asked =
          new AccessRequest(
              caller,
              action,
              role.arn(),
              key -> claims.containsKey(key) ? claims.get(key) : others.of(key));
      if (role.evaluate(asked) instanceof Verdict.Denied denied) {
        throw new IamException(
            Code.AccessDenied,
            "%s on resource: %s %s".formatted(notAuthorized(action), role.arn(), denied.reason()));
      }
    }
  }
}
