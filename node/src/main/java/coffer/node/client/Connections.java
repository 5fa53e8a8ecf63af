package coffer.node.client;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import org.apache.hc.core5.http.config.CharCodingConfig;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/** The pool of connections of a {@link SignedClient}. */
final class Connections {
  static final int CONNECTIONS_MAX = 1024;

  private Connections() {}

  static CloseableHttpClient of(URI endpoint, Optional<TrustManager[]> trust) {
    var pool =
        PoolingHttpClientConnectionManagerBuilder.create()
            .setTlsSocketStrategy(tls(endpoint, trust))
            .setMaxConnTotal(CONNECTIONS_MAX)
            .setMaxConnPerRoute(CONNECTIONS_MAX)
            .setConnectionFactory(
                ManagedHttpClientConnectionFactory.builder()
                    .http1Config(
                        Http1Config.custom()
                            .setMaxLineLength(65_536)
                            .setMaxHeaderCount(1024)
                            .build())
                    // Without a charset, some bytes of UTF-8 in headers become question marks.
                    .charCodingConfig(
                        CharCodingConfig.custom().setCharset(StandardCharsets.ISO_8859_1).build())
                    .build())
            .setDefaultConnectionConfig(
                ConnectionConfig.custom()
                    .setConnectTimeout(Timeout.ofSeconds(10))
                    .setSocketTimeout(Timeout.ofSeconds(60))
                    .setValidateAfterInactivity(TimeValue.ofSeconds(2))
                    .build());
    // It follows no redirect, repeats no request and decompresses no body.
    return HttpClients.createMinimal(pool.build());
  }

  private static TlsSocketStrategy tls(URI endpoint, Optional<TrustManager[]> trust) {
    if (endpoint.getScheme().equals("http")) {
      // Loading Java's certificate authorities would slow the command's start.
      return (socket, host, port, attachment, context) -> {
        throw new IOException("TLS is not set up for " + host);
      };
    }
    return trust
        .map(managers -> new DefaultClientTlsStrategy(context(managers)))
        .orElseGet(DefaultClientTlsStrategy::createDefault);
  }

  private static SSLContext context(TrustManager[] managers) {
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(null, managers, null);
      return context;
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("this Java has no TLS", impossible);
    }
  }
}
