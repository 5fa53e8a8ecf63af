package coffer.node.start.trace;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.locks.LockSupport;

/**
 * A collector on loopback that keeps what it gets by OTLP over HTTP. Texts stand in Protobuf as
 * they are, so that no schema is needed to find them.
 */
public final class OtlpReceiver implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private final HttpServer server;

  public OtlpReceiver() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/v1/traces",
        exchange -> {
          received.writeBytes(exchange.getRequestBody().readAllBytes());
          exchange.sendResponseHeaders(200, -1);
        });
    server.start();
  }

  public String endpoint() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Everything received, a character for each byte. */
  public String text() {
    return received.toString(StandardCharsets.ISO_8859_1);
  }

  /** Waits for a text. */
  void await(String text) {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!text().contains(text)) {
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException("never received: " + text);
      }
      LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
    }
  }

  /** Whether an id was received, given in hexadecimal digits. */
  public boolean hasId(String hex) {
    return text().contains(new String(HexFormat.of().parseHex(hex), StandardCharsets.ISO_8859_1));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
