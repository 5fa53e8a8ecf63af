package coffer.http.auth.oidc;

import static coffer.http.auth.oidc.IdentityToken.invalid;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.record.IdentityProvider;
import coffer.policy.Loopback;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The verifier of ID tokens against the keys of their provider. Thread-safe. */
public final class TokenVerifier {
  private static final Duration FETCH_TIME_MAX = Duration.ofSeconds(5);
  private static final long SKEW_S = 300;

  /** Those that AWS accepts. */
  private static final List<JWSAlgorithm> ALGORITHMS =
      List.of(
          JWSAlgorithm.RS256,
          JWSAlgorithm.RS384,
          JWSAlgorithm.RS512,
          JWSAlgorithm.ES256,
          JWSAlgorithm.ES384,
          JWSAlgorithm.ES512);

  private final ProviderKeyCache cache;
  private final Clock clock;

  public TokenVerifier(Clock clock) {
    this(new HttpKeySource(FETCH_TIME_MAX), clock);
  }

  TokenVerifier(ProviderKeyCache.KeySource source, Clock clock) {
    this.cache = new ProviderKeyCache(source, clock);
    this.clock = clock;
  }

  /**
   * Verifies header, client, times and signature of a token. Fails with {@link IamException}.
   *
   * @param provider the one that the token names as its issuer
   */
  public CompletionStage<IdentityToken> verify(IdentityToken token, IdentityProvider provider) {
    var jwt = token.jwt();
    requireUnderstood(jwt.getHeader());
    requireClaims(token, provider);
    requireCurrent(token);
    return cache
        .keys(provider.url(), jwt.getHeader())
        .thenApply(
            keys -> {
              if (keys.matching(jwt.getHeader()).isEmpty()) {
                throw invalid(
                    "Couldn't retrieve verification key from your identity provider: it has no key"
                        + " with the ID of the token.");
              }
              if (!keys.signed(jwt)) {
                throw invalid("Couldn't verify the signature of the ID Token.");
              }
              return token;
            });
  }

  /** No extension is understood, so none may be critical: RFC 7515, 4.1.11. */
  private static void requireUnderstood(JWSHeader header) {
    if (!ALGORITHMS.contains(header.getAlgorithm())) {
      throw invalid("The ID Token must be signed with one of " + ALGORITHMS + ".");
    }
    if (header.getCriticalParams() != null) {
      throw invalid("The ID Token has critical headers (crit), which are not supported.");
    }
  }

  private static void requireClaims(IdentityToken token, IdentityProvider provider) {
    if (token.audience().isEmpty()) {
      throw invalid("Missing a required claim: aud");
    }
    if (token.clients().stream().noneMatch(provider.clientIds()::contains)) {
      throw invalid("Incorrect token audience");
    }
    if (token.subject().isEmpty()) {
      throw invalid("Missing a required claim: sub");
    }
  }

  private void requireCurrent(IdentityToken token) {
    long now = clock.instant().getEpochSecond();
    var expires = token.claims().path("exp");
    if (!expires.isNumber()) {
      throw invalid("Missing a required claim: exp");
    }
    if (now >= expires.asLong()) {
      throw new IamException(
          Code.ExpiredTokenException,
          "Token expired: current date/time %d must be before the expiration date/time %d"
              .formatted(now, expires.asLong()));
    }
    for (var claim : List.of("nbf", "iat")) {
      if (token.claims().path(claim).asLong(0) > now + SKEW_S) {
        throw invalid("The ID Token is not valid yet: " + claim + " lies in the future.");
      }
    }
  }

  /**
   * Refuses a provider of IAM whose keys anybody on the network could replace. Earlier releases
   * have stored such providers.
   */
  public static IdentityProvider requireEncrypted(IdentityProvider provider) {
    if (Loopback.isLeftInTheClear(URI.create(provider.url()))) {
      throw new IamException(
          Code.IDPCommunicationError,
          "The URL of your identity provider is not encrypted. Create the provider again with"
              + " https://.");
    }
    return provider;
  }
}
