package coffer.http.server;

import coffer.http.wire.Connection.Route;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.stage.RequestScope;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/** An exchange whose times and bytes are measured for an {@link ExchangeListener}. */
final class ObservedExchange {
  private static final long NOT_ENDED = Long.MIN_VALUE;

  private final ExchangeListener listener;
  private final HttpRequest http;
  private final S3Request request;
  private final RequestScope scope;
  private final long startNanos = System.nanoTime();

  private volatile long requestEnd = NOT_ENDED;

  ObservedExchange(
      ExchangeListener listener, HttpRequest http, S3Request request, IncomingEntity entity) {
    this.listener = listener;
    this.http = http;
    this.request = request;
    this.scope = listener.begin(request);
    if (entity.hasEnded()) {
      requestEnd = startNanos;
    } else {
      entity.whenEnded(() -> requestEnd = System.nanoTime());
    }
  }

  RequestScope scope() {
    return scope;
  }

  /**
   * Reports the exchange when its response has ended.
   *
   * @param sent the number of bytes of its content that the kernel has taken
   */
  void endWith(S3Response response, CompletionStage<Long> sent) {
    if (!listener.wantsEnd(request, response.status())) {
      return;
    }
    long received = requestEnd;
    var turnAround =
        received == NOT_ENDED
            ? Optional.<Duration>empty()
            : Optional.of(Duration.ofNanos(System.nanoTime() - received));
    sent.thenAccept(bytes -> end(response, turnAround, bytes));
  }

  private void end(S3Response response, Optional<Duration> turnAround, long bytesSent) {

    var total = Duration.ofNanos(System.nanoTime() - startNanos);
    listener.end(
        new CompletedExchange(
            scope,
            request,
            http.protocol().value(),
            cipherSuite(),
            response,
            bytesSent,
            Instant.now().minus(total),
            total,
            turnAround));
  }

  private Optional<String> cipherSuite() {
    return request.tls() && request.connection().route() != Route.FORWARDED
        ? http.getAttribute(AttributeKeys.sslSession)
            .map(session -> session.getSession().getCipherSuite())
        : Optional.empty();
  }
}
