package coffer.http.auth.oidc;

import coffer.http.error.S3Errors;
import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.kms.stage.Reason;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The fetcher of a provider's keys by OpenID Connect Discovery: {@code
 * URL/.well-known/openid-configuration} names the key set. Redirects are not followed, answers are
 * at most 256 KiB, and the keys of an HTTPS provider are only fetched over HTTPS. Nimbus's own
 * retriever is not used, because it blocks its thread.
 */
final class HttpKeySource implements ProviderKeyCache.KeySource {
  private static final int BYTES_MAX = 256 * 1024;

  private final Duration timeMax;

  /** Made at first use, because most nodes never need it. */
  private @Nullable HttpClient client;

  /**
   * @param timeMax for one request, from connecting to the last byte of the answer
   */
  HttpKeySource(Duration timeMax) {
    this.timeMax = timeMax;
  }

  private synchronized HttpClient client() {
    var made = client;
    if (made == null) {
      made = HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NEVER).build();
      client = made;
    }
    return made;
  }

  @Override
  public CompletionStage<ProviderKeys> fetch(String providerUrl) {
    return CompletableFuture.completedFuture(withoutSlash(providerUrl))
        .thenComposeAsync(issuer -> get(issuer + "/.well-known/openid-configuration"))
        .thenCompose(configuration -> get(keySetUrl(configuration, providerUrl)))
        .thenApply(HttpKeySource::keys);
  }

  private static String withoutSlash(String url) {
    return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
  }

  /** A configuration of another issuer must not be used: OpenID Connect Discovery, 4.3. */
  private static String keySetUrl(String configuration, String providerUrl) {
    try {
      var members = JSONObjectUtils.parse(configuration);
      if (!(members.get("jwks_uri") instanceof String url)
          || !url.startsWith("https://")
              && !(url.startsWith("http://") && providerUrl.startsWith("http://"))) {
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

  private CompletionStage<String> get(String url) {
    HttpRequest request;
    try {
      request = HttpRequest.newBuilder(URI.create(url)).build();
    } catch (IllegalArgumentException notOne) {
      throw failed("it has an address that is not valid");
    }
    var body = BodyHandlers.limiting(BodyHandlers.ofString(StandardCharsets.UTF_8), BYTES_MAX);
    var exchange = client().sendAsync(request, body);
    // The timeout of a request ends with the headers of the answer, so it would not do.
    return exchange
        .copy()
        .orTimeout(timeMax.toMillis(), TimeUnit.MILLISECONDS)
        .handle(
            (answer, failure) -> {
              if (failure != null) {
                exchange.cancel(true);
                throw failed(reason(S3Errors.cause(failure)));
              }
              if (answer.statusCode() != 200) {
                throw failed("it answered with status " + answer.statusCode());
              }
              return answer.body();
            });
  }

  private static String reason(Throwable failure) {
    if (failure instanceof TimeoutException) {
      return "it did not answer in time";
    }
    return failure.getMessage() == null ? "it cannot be reached" : Reason.of(failure);
  }

  private static IamException failed(String reason) {
    return new IamException(
        Code.IDPCommunicationError,
        "Couldn't retrieve verification key from your identity provider, please reference"
            + " AssumeRoleWithWebIdentity documentation for requirements: "
            + reason);
  }
}
