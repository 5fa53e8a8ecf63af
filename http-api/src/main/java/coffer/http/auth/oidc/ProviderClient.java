package coffer.http.auth.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.outbound.Call;
import coffer.outbound.Call.Reply;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The back channel to the provider at which people sign in. The node makes these calls for console
 * and command line, so that they need no client secret and the provider no CORS. Stages fail with
 * IamException. Thread-safe.
 */
public final class ProviderClient {
  private static final Duration TIME_MAX = Duration.ofSeconds(10);
  private static final Duration KEPT = Duration.ofHours(1);
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final int CALLS_MAX = 64;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final String issuer;
  private final Clock clock;
  private final ProviderHttp http = new ProviderHttp(TIME_MAX, this::unusable);

  /** Anybody can cause a call. */
  private final Semaphore calls = new Semaphore(CALLS_MAX);

  private @Nullable CompletableFuture<ProviderMetadata> metadata;
  private Instant asked = Instant.EPOCH;

  public ProviderClient(String issuer, Clock clock) {
    this.issuer = issuer;
    this.clock = clock;
  }

  /** The discovery document, which is kept for an hour. */
  public synchronized CompletionStage<ProviderMetadata> metadata() {
    var known = metadata;
    var now = clock.instant();
    if (known == null
        || known.isDone()
            && now.isAfter(asked.plus(known.isCompletedExceptionally() ? PAUSE : KEPT))) {
      known =
          CompletableFuture.completedFuture(issuer + "/.well-known/openid-configuration")
              .thenComposeAsync(http::get)
              .thenApply(json -> ProviderMetadata.parse(json, issuer));
      metadata = known;
      asked = now;
    }
    return known.copy();
  }

  /** Posts a form to one of the provider's endpoints, as a registered client. */
  public CompletionStage<ProviderAnswer> post(
      ProviderMetadata provider,
      ClientRegistration client,
      String endpoint,
      Map<String, String> parameters) {
    var request = request(provider, client, endpoint, parameters);
    if (!calls.tryAcquire()) {
      throw new IamException(
          Code.ServiceUnavailable, "Too many sign-ins are waiting for the identity provider.");
    }
    return http.send(request).whenComplete((_, _) -> calls.release()).thenApply(this::answer);
  }

  private Call request(
      ProviderMetadata provider,
      ClientRegistration client,
      String endpoint,
      Map<String, String> parameters) {
    var headers = new HashMap<String, String>();
    headers.put("Content-Type", "application/x-www-form-urlencoded");
    headers.put("Accept", "application/json");
    var form = new HashMap<>(parameters);
    if (client.secret().isPresent() && provider.basicAuthentication()) {
      var pair = encoded(client.clientId()) + ":" + encoded(client.secret().get());
      headers.put(
          "Authorization", "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8)));
    } else {
      form.put("client_id", client.clientId());
      client.secret().ifPresent(secret -> form.put("client_secret", secret));
    }
    var body =
        form.entrySet().stream()
            .map(one -> one.getKey() + "=" + encoded(one.getValue()))
            .collect(Collectors.joining("&"));
    return http.request(endpoint, headers, body.getBytes(UTF_8));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  private ProviderAnswer answer(Reply response) {
    JsonNode json;
    try {
      json = JSON.readTree(response.body());
    } catch (IOException notJson) {
      json = JSON.missingNode();
    }
    var answer = new ProviderAnswer(json);
    int status = response.status();
    if (status >= 500 || status == 429 || status != 200 && answer.error().isEmpty()) {
      throw unusable("it answered with status " + status);
    }
    return answer;
  }

  private IamException unusable(String reason) {
    return new IamException(
        Code.IDPCommunicationError,
        "The node cannot use the identity provider %s: %s.".formatted(issuer, reason));
  }
}
