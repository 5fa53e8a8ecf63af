package coffer.http.auth.oidc;

import coffer.http.error.S3Errors;
import coffer.iam.IamException;
import coffer.kms.stage.Reason;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Requests to a provider, which never block. Redirects are not followed, and answers are at most
 * 256 KiB.
 */
final class ProviderHttp {
  private static final int BYTES_MAX = 256 * 1024;

  private final Duration timeMax;
  private final Function<String, IamException> failed;

  /** Made at first use, because most nodes never need it. */
  private @Nullable HttpClient client;

  /**
   * @param timeMax for one request, from connecting to the last byte of the answer
   * @param failed makes the failure for a reason such as "it cannot be reached"
   */
  ProviderHttp(Duration timeMax, Function<String, IamException> failed) {
    this.timeMax = timeMax;
    this.failed = failed;
  }

  private synchronized HttpClient client() {
    var made = client;
    if (made == null) {
      made = HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NEVER).build();
      client = made;
    }
    return made;
  }

  HttpRequest.Builder request(String url) {
    try {
      return HttpRequest.newBuilder(URI.create(url));
    } catch (IllegalArgumentException notOne) {
      throw failed.apply("it has an address that is not valid");
    }
  }

  /** The body of an answer with status 200. */
  CompletionStage<String> get(String url) {
    return send(request(url).build())
        .thenApply(
            answer -> {
              if (answer.statusCode() != 200) {
                throw failed.apply("it answered with status " + answer.statusCode());
              }
              return answer.body();
            });
  }

  CompletionStage<HttpResponse<String>> send(HttpRequest request) {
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
                throw failed.apply(reason(S3Errors.cause(failure)));
              }
              return answer;
            });
  }

  private static String reason(Throwable failure) {
    if (failure instanceof TimeoutException) {
      return "it did not answer in time";
    }
    return failure.getMessage() == null ? "it cannot be reached" : Reason.of(failure);
  }
}
