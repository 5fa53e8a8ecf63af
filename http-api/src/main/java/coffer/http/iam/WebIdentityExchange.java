package coffer.http.iam;

import coffer.http.auth.oidc.IdentityToken;
import coffer.http.auth.oidc.TokenVerifier;
import coffer.http.wire.S3Request;
import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.Fields;
import coffer.iam.operation.IamService;
import coffer.iam.record.Identity;
import coffer.iam.record.IdentityProvider;
import coffer.policy.AccessRequest;
import coffer.policy.Verdict;
import coffer.store.identity.SignOnRole;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** AssumeRoleWithWebIdentity: the sign-in by a token of an OpenID Connect provider. */
final class WebIdentityExchange {
  private static final int HOUR_SECONDS = 3600;

  private final IamService iam;
  private final CredentialIssuer issuer;
  private final TokenVerifier verifier;
  private final Clock clock;
  private final String region;
  private final Optional<SignOnAccess> signOn;

  WebIdentityExchange(
      IamService iam,
      CredentialIssuer issuer,
      Clock clock,
      String region,
      Optional<SignOnSettings> signOn) {
    this.signOn = signOn.map(settings -> new SignOnAccess(settings, iam.directory()));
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
    // Clients of MinIO name no role if the token has the policies.
    var mapped =
        signOn.filter(
            access -> parameters.optional("RoleArn").map(access.roleArn()::equals).orElse(true));
    if (mapped.isPresent()) {
      return exchange(call, mapped.get());
    }
    var role = TrustedRole.of(iam, parameters.required("RoleArn", 2048));
    role.identity().ifPresent(call.signIn()::role);
    var asked = SessionRequest.ofWebIdentity(parameters);
    var token = IdentityToken.parse(parameters.required("WebIdentityToken", 20_000));
    if (role.identity().isEmpty()) {
      throw new IamException(Code.AccessDenied, notAuthorized("sts:" + StsOperations.UNSIGNED));
    }
    var provider = provider(role, token);
    return verifier
        .verify(token, provider)
        .thenApply(
            verified -> {
              var identity = identified(call, provider, verified);
              var session = session(call, asked, identity);
              requireTrusted(role, identity, session, call.request());
              return issued(role.identity().orElseThrow(), session, identity);
            });
  }

  /** The sign-in with the policies that the token maps to. The token names the session, too. */
  private CompletionStage<Fields> exchange(StsCall call, SignOnAccess access) {
    call.signIn().role(access.bareRole());
    var token = IdentityToken.parse(call.parameters().required("WebIdentityToken", 20_000));
    var asked = SessionRequest.ofWebIdentity(call.parameters(), PersonName.of(token).ofSession());
    return verified(call, access, token)
        .thenApply(
            identity -> {
              var role = access.role(token).orElseThrow(() -> access.nothingFor(token, List.of()));
              var policies = role.grants().attached();
              call.signIn().parameter("mappedPolicies", policies);
              var session =
                  session(call, asked, identity)
                      .withClaim(SignOnRole.POLICIES, policies)
                      .lastingByDefault(Math.min(HOUR_SECONDS, secondsMax(role)));
              return issued(role, session, identity);
            });
  }

  /**
   * Verifies a token from the provider for single sign-on, and lists the roles that it can be
   * exchanged for. Fails with IamException, also if there is none.
   */
  CompletionStage<Fields> offer(StsCall call, IdentityToken token) {
    var access = signOn.orElseThrow();
    var name = PersonName.of(token);
    return verified(call, access, token)
        .thenApply(
            _ -> {
              var roles = new ArrayList<>(access.role(token).stream().toList());
              var refusals = new ArrayList<String>();
              for (var arn : access.settings().roles()) {
                try {
                  roles.add(trusting(TrustedRole.of(iam, arn), token, call.request()));
                } catch (IamException refused) {
                  refusals.add(refused.getMessage() + ".");
                }
              }
              if (roles.isEmpty()) {
                throw access.nothingFor(token, refusals);
              }
              return new Fields()
                  .with("UserName", name.shown())
                  .with("Subject", token.subject())
                  .with("Region", region)
                  .with("RoleSessionName", name.ofSession())
                  .with("Roles", roles.stream().map(WebIdentityExchange::offered).toList());
            });
  }

  /** Returns a role if it would accept this verified token. */
  private Identity trusting(TrustedRole role, IdentityToken token, S3Request request) {
    var found =
        role.identity()
            .orElseThrow(() -> new IamException(Code.AccessDenied, role.arn() + " does not exist"));
    var identity = new WebIdentity(provider(role, token), token);
    if (identity.clients().isEmpty()) {
      throw new IamException(
          Code.AccessDenied, identity.provider().arn() + " lacks the client ID of the token");
    }
    var session = SessionRequest.named(PersonName.of(token).ofSession());
    var longest = session.lastingByDefault(secondsMax(found)).with(identity);
    try {
      requireTrusted(role, identity, longest, request);
    } catch (IamException denied) {
      throw new IamException(Code.AccessDenied, "No role in sign-on.roles trusts the token");
    }
    return found;
  }

  private static Fields offered(Identity role) {
    return new Fields()
        .with("RoleName", role.name())
        .with("Arn", role.arn())
        .with("MaxSessionDuration", secondsMax(role));
  }

  private static int secondsMax(Identity role) {
    return Objects.requireNonNull(role.role()).sessionSecondsMax();
  }

  private CompletionStage<WebIdentity> verified(
      StsCall call, SignOnAccess access, IdentityToken token) {
    var provider = access.provider();
    if (!sameIssuer(provider, token)) {
      throw new IamException(
          Code.InvalidIdentityToken, "The issuer of the ID Token is not " + provider.url());
    }
    return verifier.verify(token, provider).thenApply(_ -> identified(call, provider, token));
  }

  private IdentityProvider provider(TrustedRole role, IdentityToken token) {
    return iam.directory()
        .provider(role.account(), withoutScheme(token.issuer()))
        .map(found -> found.value())
        .filter(found -> sameIssuer(found, token))
        .map(TokenVerifier::requireEncrypted)
        .orElseThrow(
            () ->
                new IamException(
                    Code.InvalidIdentityToken,
                    "No OpenIDConnect provider found in your account for " + token.issuer()));
  }

  /** Notes the holder of a verified token. People who use single sign-on go by their names. */
  private WebIdentity identified(StsCall call, IdentityProvider provider, IdentityToken token) {
    var identity = new WebIdentity(provider, token);
    call.signIn().webIdentity(provider.arn(), identity.clients().getFirst(), token.subject());
    if (signOn.filter(access -> sameIssuer(access.provider(), token)).isPresent()) {
      call.signIn().userName(PersonName.of(token).shown());
    }
    return identity;
  }

  private static SessionRequest session(StsCall call, SessionRequest asked, WebIdentity identity) {
    var session = asked.with(identity);
    call.signIn().parameter("principalTags", session.tags().values());
    call.signIn().parameter("transitiveTagKeys", session.tags().transitiveKeys());
    session.sourceIdentity().ifPresent(source -> call.signIn().parameter("sourceIdentity", source));
    return session;
  }

  private Fields issued(Identity role, SessionRequest session, WebIdentity identity) {
    return issuer
        .ofRole(role, session, false, null)
        .with("SubjectFromWebIdentityToken", identity.token().subject())
        .with("Audience", identity.clients().getFirst())
        .with("Provider", identity.provider().arn());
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
