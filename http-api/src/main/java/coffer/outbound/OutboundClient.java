package coffer.outbound;

import coffer.outbound.Call.Reply;
import coffer.trust.Authorities;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ProxySelector;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.SystemDefaultRoutePlanner;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.CharCodingConfig;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParserFactory;
import org.apache.hc.core5.http.io.HttpClientResponseHandler;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.net.URIAuthority;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/**
 * The client for all HTTP requests but those between nodes (decision 63). It follows no redirect,
 * repeats no request, keeps no cookie and decompresses no body. Thread-safe.
 */
public final class OutboundClient implements AutoCloseable {
  /** For a connection, and again for its TLS handshake. */
  public static final Duration CONNECT_TIME_MAX = Duration.ofSeconds(10);

  private static final Timeout SILENCE_MAX = Timeout.ofSeconds(60);
  private static final int CONNECTIONS_MAX = 1024;

  /** Servers close idle connections after a second at the earliest. */
  private static final TimeValue CHECK_AFTER = TimeValue.ofMilliseconds(500);

  private static final Http1Config HEADS =
      Http1Config.custom().setMaxLineLength(65_536).setMaxHeaderCount(1024).build();
  private static final RequestConfig REQUESTS =
      RequestConfig.custom()
          .setAuthenticationEnabled(false)
          .setProtocolUpgradeEnabled(false)
          .build();

  private final CloseableHttpClient http;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("coffer-http-", 1).daemon().factory());

  /**
   * A client that keeps its connections. It uses Java's proxy only with {@code coffer.proxy-all}.
   *
   * @param trust empty for the {@link Authorities#ofMachine authorities of the machine}
   * @param names to ask for in TLS in place of the host's; usually none
   */
  public static OutboundClient pooled(Optional<SSLContext> trust, SNIServerName... names) {
    return new OutboundClient(tls(trust, List.of(names)), Boolean.getBoolean("coffer.proxy-all"));
  }

  private OutboundClient(TlsSocketStrategy tls, boolean proxied) {
    var connect = Timeout.of(CONNECT_TIME_MAX);
    var pool =
        PoolingHttpClientConnectionManagerBuilder.create()
            .setTlsSocketStrategy(tls)
            .setMaxConnTotal(CONNECTIONS_MAX)
            .setMaxConnPerRoute(CONNECTIONS_MAX)
            .setConnectionFactory(
                ManagedHttpClientConnectionFactory.builder()
                    .http1Config(HEADS)
                    .responseParserFactory(new DefaultHttpResponseParserFactory(HEADS, null, null))
                    // Without a charset, some bytes of UTF-8 in headers become question marks.
                    .charCodingConfig(
                        CharCodingConfig.custom().setCharset(StandardCharsets.ISO_8859_1).build())
                    .build())
            .setDefaultConnectionConfig(
                ConnectionConfig.custom()
                    .setConnectTimeout(connect)
                    .setSocketTimeout(SILENCE_MAX)
                    .setValidateAfterInactivity(CHECK_AFTER)
                    .build());
    http =
        HttpClients.custom()
            .setConnectionManager(pool.build())
            .setRoutePlanner(
                new SystemDefaultRoutePlanner(
                    proxied ? ProxySelector.getDefault() : ProxySelector.of(null)))
            .setDefaultRequestConfig(REQUESTS)
            .setUserAgent("coffer")
            // The default would load the list of public suffixes.
            .setDefaultCookieSpecRegistry(_ -> null)
            .disableCookieManagement()
            .disableRedirectHandling()
            .disableAutomaticRetries()
            .disableContentCompression()
            .disableConnectionState()
            .build();
  }

  /** The trust manager checks the host's name, so that a cluster's authority can waive it. */
  private static TlsSocketStrategy tls(Optional<SSLContext> trust, List<SNIServerName> names) {
    return (plain, host, port, _, _) -> {
      var context = trust.orElseGet(() -> Authorities.context(Authorities.ofMachine()));
      var socket = (SSLSocket) context.getSocketFactory().createSocket(plain, host, port, false);
      var parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      if (!names.isEmpty()) {
        parameters.setServerNames(names);
      }
      socket.setSSLParameters(parameters);
      int silenceMs = socket.getSoTimeout();
      socket.setSoTimeout((int) CONNECT_TIME_MAX.toMillis());
      socket.startHandshake();
      socket.setSoTimeout(silenceMs);
      return socket;
    };
  }

  /**
   * Makes one call over a connection of its own, through Java's proxy if there is one. Never
   * blocks, and fails as {@link #submit} does. The other parameters are those of {@link #pooled}.
   *
   * @param bytesMax of the answer's body
   */
  public static CompletableFuture<Reply> once(
      Call call, int bytesMax, Optional<SSLContext> trust, SNIServerName... names) {
    var client = new OutboundClient(tls(trust, List.of(names)), true);
    return client
        .submit(call, answer -> whole(answer, bytesMax))
        .whenComplete((_, _) -> client.close());
  }

  /** Waits for a call. A late answer is a {@link SocketTimeoutException}. */
  public static Reply await(CompletableFuture<Reply> call) throws IOException {
    try {
      return call.get();
    } catch (ExecutionException failed) {
      throw switch (failed.getCause()) {
        case IOException cause -> cause;
        case TimeoutException _ -> new SocketTimeoutException("timed out");
        case null, default -> new IOException(failed.getCause());
      };
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  private static Reply whole(ClassicHttpResponse answer, int bytesMax) throws IOException {
    var headers = new HashMap<String, String>();
    for (var header : answer.getHeaders()) {
      headers.putIfAbsent(header.getName().toLowerCase(Locale.ROOT), header.getValue());
    }
    var entity = answer.getEntity();
    var body = entity == null ? new byte[0] : entity.getContent().readNBytes(bytesMax + 1);
    if (body.length > bytesMax) {
      throw new IOException("its answer has more than " + bytesMax + " bytes");
    }
    return new Reply(answer.getCode(), headers, body);
  }

  /**
   * Never blocks: each call in progress has a thread, and the caller limits their number. A late
   * one fails with {@link TimeoutException}. Any failure costs the connection.
   */
  public <T> CompletableFuture<T> submit(Call call, HttpClientResponseHandler<T> reader) {
    var body = call.body();
    var request = new HttpUriRequestBase(body == null ? "GET" : "POST", call.url());
    call.headers().forEach(request::addHeader);
    request.setEntity(body == null ? null : new ByteArrayEntity(body, null));
    request.setConfig(RequestConfig.copy(REQUESTS).setResponseTimeout(Timeout.DISABLED).build());
    var result = new CompletableFuture<T>();
    threads.execute(
        () -> {
          try {
            result.complete(reader.handleResponse(open(HttpHost.create(call.url()), request)));
          } catch (Exception failure) {
            result.completeExceptionally(failure);
          }
        });
    // Cancelling leaves a connection alone whose answer was read to its end.
    return result
        .orTimeout(call.timeMax().toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((_, _) -> request.cancel());
  }

  /** Blocks until the head of the answer is there. Read its body to the end, or cancel. */
  public ClassicHttpResponse open(HttpHost host, HttpUriRequestBase request) throws IOException {
    // Without the user and password that a URL may have.
    request.setAuthority(new URIAuthority(host.getHostName(), host.getPort()));
    return http.executeOpen(host, request, null);
  }

  /** Ends open requests. */
  @Override
  public void close() {
    http.close(CloseMode.IMMEDIATE);
    threads.shutdown();
  }
}
