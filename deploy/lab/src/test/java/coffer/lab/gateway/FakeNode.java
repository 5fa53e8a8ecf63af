package coffer.lab.gateway;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A server that keeps the last body it got, and answers GET with it. It says that it is ready while
 * it runs.
 */
final class FakeNode implements AutoCloseable {
  private final HttpServer server;
  private final AtomicInteger requests = new AtomicInteger();
  private volatile byte[] body = new byte[0];
  private volatile String origin = "";

  FakeNode() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/-/ready", call -> call.sendResponseHeaders(200, -1));
    server.createContext(
        "/",
        call -> {
          requests.incrementAndGet();
          origin =
              call.getRemoteAddress().getAddress().getHostAddress()
                  + " "
                  + call.getRequestHeaders().getFirst("X-Forwarded-Proto");
          var sent = new ByteArrayOutputStream();
          call.getRequestBody().transferTo(sent);
          if (call.getRequestHeaders().containsKey("If-None-Match") && body.length > 0) {
            call.sendResponseHeaders(412, -1);
            call.close();
            return;
          }
          boolean read = call.getRequestMethod().equals("GET");
          if (call.getRequestMethod().equals("PUT")) {
            body = sent.toByteArray();
          }
          call.sendResponseHeaders(200, read && body.length > 0 ? body.length : -1);
          if (read) {
            call.getResponseBody().write(body);
          }
          call.close();
        });
    server.start();
  }

  Zone zone(String id) {
    return new Zone(id, java.util.List.of(server.getAddress()));
  }

  int requests() {
    return requests.get();
  }

  /** The address that the last request came from, and the protocol that it claimed. */
  String origin() {
    return origin;
  }

  byte[] body() {
    return body.clone();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
