package coffer.bench.event;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.HdrHistogram.Histogram;

/** A webhook that counts the distinct events of {@link Puts}, and how long each took. */
final class Receiver implements AutoCloseable {
  private static final Pattern KEY = Pattern.compile("\"key\":\"(due(-?\\d+)n\\d+)\"");

  private final HttpServer server;
  private final Set<String> seen = new HashSet<>();
  private Histogram nanos = new Histogram(3);
  private volatile boolean down;

  Receiver() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 1024);
    server.createContext("/", this::answer);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
  }

  /** Answers 503 from now on. */
  void goDown() {
    down = true;
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      var key = KEY.matcher(body);
      if (!down && key.find()) {
        note(key.group(1), System.nanoTime() - Long.parseLong(key.group(2)));
      }
      exchange.sendResponseHeaders(down ? 503 : 200, -1);
    }
  }

  private synchronized void note(String key, long latency) {
    if (seen.add(key)) {
      nanos.recordValue(latency);
    }
  }

  synchronized long count() {
    return seen.size();
  }

  /**
   * Waits for a number of events, returns their latencies and forgets them.
   *
   * @throws IOException if none arrives for half a minute
   */
  Histogram take(long events) throws IOException, InterruptedException {
    long progressAt = System.nanoTime();
    for (long had = count(); had < events; ) {
      Thread.sleep(Duration.ofMillis(5));
      long now = count();
      if (now > had) {
        progressAt = System.nanoTime();
      } else if (System.nanoTime() - progressAt > Duration.ofSeconds(30).toNanos()) {
        throw new IOException("only " + had + " of " + events + " events arrived");
      }
      had = now;
    }
    synchronized (this) {
      var taken = nanos;
      nanos = new Histogram(3);
      seen.clear();
      return taken;
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
