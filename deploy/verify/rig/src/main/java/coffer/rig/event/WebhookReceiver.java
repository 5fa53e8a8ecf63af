package coffer.rig.event;

import coffer.lab.cluster.NodeNetwork.Undo;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/** A webhook. It keeps only the messages that it acknowledges, so all others must come again. */
final class WebhookReceiver implements AutoCloseable {
  private static final Duration POLL = Duration.ofMillis(50);

  /** How it treats requests. */
  enum Mood {
    ACCEPTS,
    ANSWERS_503,
    CLOSES,
    HANGS
  }

  private final Inbox inbox = new Inbox();
  private final HttpServer server;
  private volatile Mood mood = Mood.ACCEPTS;

  WebhookReceiver(String host) throws IOException {
    server = HttpServer.create(new InetSocketAddress(host, 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::answer);
    server.start();
  }

  URI url() {
    var address = server.getAddress();
    return URI.create("http://" + address.getHostString() + ":" + address.getPort() + "/events");
  }

  Inbox inbox() {
    return inbox;
  }

  Undo become(Mood other) {
    mood = other;
    return () -> mood = Mood.ACCEPTS;
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var message = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      switch (mood) {
        case ACCEPTS -> {
          inbox.accept(message);
          exchange.sendResponseHeaders(200, -1);
        }
        case ANSWERS_503 -> exchange.sendResponseHeaders(503, -1);
        case CLOSES -> {}
        case HANGS -> {
          while (mood == Mood.HANGS) {
            LockSupport.parkNanos(POLL.toNanos());
          }
        }
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
