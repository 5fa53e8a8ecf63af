package coffer.http.event.webhook;

import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParserFactory;
import org.apache.hc.core5.http.io.SocketConfig;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * The connections to one webhook. Each request in progress has a thread; the caller limits their
 * number. No redirect is followed, and no request is repeated.
 */
final class ConnectionPool implements AutoCloseable {
  /** A longer answer costs its connection. */
  private static final int ANSWER_BYTES_MAX = 64 << 10;

  private static final Http1Config HEADS =
      Http1Config.custom().setMaxLineLength(16_384).setMaxHeaderCount(128).build();

  /** Servers close idle connections after a second at the earliest. */
  private static final TimeValue CHECK_AFTER = TimeValue.ofMilliseconds(500);

  private final CloseableHttpClient http;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().name("coffer-webhook-", 1).daemon().factory());

  /**
   * @param trust empty for Java's certificate authorities
   */
  ConnectionPool(Optional<SSLContext> trust) {
    var pool =
        PoolingHttpClientConnectionManagerBuilder.create()
            .setMaxConnTotal(Integer.MAX_VALUE)
            .setMaxConnPerRoute(Integer.MAX_VALUE)
            .setConnectionFactory(
                ManagedHttpClientConnectionFactory.builder()
                    .http1Config(HEADS)
                    .responseParserFactory(new DefaultHttpResponseParserFactory(HEADS, null, null))
                    .build())
            .setDefaultSocketConfig(SocketConfig.custom().setSoTimeout(Timeout.DISABLED).build())
            .setDefaultConnectionConfig(
                ConnectionConfig.custom().setValidateAfterInactivity(CHECK_AFTER).build());
    trust.map(DefaultClientTlsStrategy::new).ifPresent(pool::setTlsSocketStrategy);
    http = HttpClients.createMinimal(pool.build());
  }

  /**
   * Never blocks. Unless the status is 2xx, the stage fails.
   *
   * @param seconds the time for all from looking up the host to the end of the answer
   */
  CompletionStage<Void> post(URI url, Map<String, String> headers, byte[] body, int seconds) {
    var request = new HttpPost(url);
    headers.forEach(request::addHeader);
    request.setEntity(new ByteArrayEntity(body, null));
    var head = new AtomicReference<@Nullable HttpResponse>();
    var exchange = new CompletableFuture<Void>();
    threads.execute(
        () -> {
          try {
            exchange(HttpHost.create(url), request, head);
            exchange.complete(null);
          } catch (IOException | RuntimeException failure) {
            exchange.completeExceptionally(failure);
          }
        });
    var outcome = new CompletableFuture<Void>();
    exchange
        .orTimeout(seconds, TimeUnit.SECONDS)
        .whenComplete(
            (done, failure) -> {
              var answer = head.get();
              if (answer == null) {
                outcome.completeExceptionally(failure);
              } else if (answer.getCode() / 100 == 2) {
                outcome.complete(null);
              } else {
                outcome.completeExceptionally(refusal(answer));
              }
              if (failure != null) {
                request.cancel();
              }
            });
    return outcome;
  }

  private static PostException refusal(HttpResponse answer) {
    var retryAfter =
        Optional.ofNullable(answer.getFirstHeader("Retry-After")).map(Header::getValue);
    return PostException.ofStatus(answer.getCode(), retryAfter.orElse(""), Instant.now());
  }

  /** The status alone decides. The body is read only so that the connection can be used again. */
  private void exchange(
      HttpHost host, HttpPost request, AtomicReference<@Nullable HttpResponse> head)
      throws IOException {
    try (var answer = http.executeOpen(host, request, null)) {
      head.set(answer);
      var entity = answer.getEntity();
      if (entity != null
          && entity.getContent().readNBytes(ANSWER_BYTES_MAX).length == ANSWER_BYTES_MAX) {
        request.cancel();
      }
    }
  }

  /** Ends open requests. */
  @Override
  public void close() {
    http.close(CloseMode.IMMEDIATE);
    threads.shutdown();
  }
}
