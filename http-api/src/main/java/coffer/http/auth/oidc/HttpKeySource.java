package coffer.http.auth.oidc;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.text.ParseException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The fetcher of a provider's keys by OpenID Connect Discovery: {@code
 * URL/.well-known/openid-configuration} names the key set. The keys of an HTTPS provider are only
 * fetched over HTTPS. Nimbus's own retriever is not used, because it blocks its thread.
 */
final class HttpKeySource implements ProviderKeyCache.KeySource {
  private final ProviderHttp http;

  /**
   * @param timeMax for one request, from connecting to the last byte of the answer
   */
  HttpKeySource(Duration timeMax) {
    this.http = new ProviderHttp(timeMax, HttpKeySource::failed);
  }

  @Override
  public CompletionStage<ProviderKeys> fetch(String providerUrl) {
    return CompletableFuture.completedFuture(withoutSlash(providerUrl))
        .thenComposeAsync(issuer -> http.get(issuer + "/.well-known/openid-configuration"))
        .thenCompose(configuration -> http.get(keySetUrl(configuration, providerUrl)))
        .thenApply(HttpKeySource::keys);
  }

  static String withoutSlash(String url) {
    return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
  }

  /** A configuration of another issuer must not be used: OpenID Connect Discovery, 4.3. */
  private static String keySetUrl(String configuration, String providerUrl) {
    try {
      var members = JSONObjectUtils.parse(configuration);
      if (!(members.get("jwks_uri") instanceof String url)
          || !ProviderHttp.mayName(providerUrl, url)) {
        throw failed("its configuration names no valid jwks_uri");
      }
      if (!(members.get("issuer") instanceof String issuer)
          || !withoutSlash(issuer).equals(withoutSlash(providerUrl))) {
        throw IdentityToken.invalid(
            "The issuer in the configuration of your identity provider is not " + providerUrl);
      }
      return url;
    } catch (ParseException notOne) {
      throw failed("its configuration is not a JSON object");
    }
  }

  private static ProviderKeys keys(String json) {
    try {
      return ProviderKeys.parse(json);
    } catch (ParseException notKeys) {
      throw failed("its key set is not valid");
    }
  }

  private static IamException failed(String reason) {
    return new IamException(
        Code.IDPCommunicationError,
        "Couldn't retrieve verification key from your identity provider, please reference"
            + " AssumeRoleWithWebIdentity documentation for requirements: "
            + reason);
  }
}
