package coffer.http.auth.oidc;

import coffer.http.error.S3Errors;
import coffer.iam.IamException;
import coffer.outbound.Call;
import coffer.outbound.Call.Reply;
import coffer.outbound.OutboundClient;
import coffer.policy.Loopback;
import coffer.stage.Reason;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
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

  /**
   * @param timeMax for one request, from connecting to the last byte of the answer
   * @param failed makes the failure for a reason such as "it cannot be reached"
   */
  ProviderHttp(Duration timeMax, Function<String, IamException> failed) {
    this.timeMax = timeMax;
    this.failed = failed;
  }

  /** Whether a provider may name this URL in its discovery document. */
  static boolean mayName(String issuer, String url) {
    try {
      return url.startsWith("https://") || Loopback.mayLeadTo(new URI(issuer), new URI(url));
    } catch (URISyntaxException notOne) {
      // No request can be made of it, and the attempt says so.
      return url.startsWith("http://") && issuer.startsWith("http://");
    }
  }

  /** A GET, or with a body a POST. */
  Call request(String url, Map<String, String> headers, byte @Nullable [] body) {
    try {
      var parsed = new URI(url);
      if (parsed.getHost() != null && url.matches("(?i)https?:.*")) {
        return new Call(parsed, headers, body, timeMax);
      }
    } catch (URISyntaxException notOne) {
      // Refused below.
    }
    throw failed.apply("it has an address that is not valid");
  }

  /** The body of an answer with status 200. */
  CompletionStage<String> get(String url) {
    return send(request(url, Map.of(), null))
        .thenApply(
            answer -> {
              if (answer.status() != 200) {
                throw failed.apply("it answered with status " + answer.status());
              }
              return new String(answer.body(), StandardCharsets.UTF_8);
            });
  }

  CompletionStage<Reply> send(Call request) {
    return OutboundClient.once(request, BYTES_MAX, Optional.empty())
        .exceptionally(
            failure -> {
              throw failed.apply(reason(S3Errors.cause(failure)));
            });
  }

  private static String reason(Throwable failure) {
    return switch (failure) {
      case TimeoutException _, SocketTimeoutException _ -> "it did not answer in time";
      case ConnectException _, UnknownHostException _ -> "it cannot be reached";
      default -> Reason.of(failure);
    };
  }
}
