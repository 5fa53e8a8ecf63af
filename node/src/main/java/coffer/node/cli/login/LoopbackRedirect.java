package coffer.node.cli.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import coffer.node.config.StartException;
import coffer.stage.Reason;
import coffer.store.text.PercentCoding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The address on this machine to which the provider sends the browser back (RFC 8252, 7.3). The
 * packaged runtime has no HTTP server, and one request line is all that is needed.
 */
final class LoopbackRedirect implements AutoCloseable {
  private static final String PATH = "/callback";
  private static final int HEAD_BYTES_MAX = 64 * 1024;
  private static final int READ_MILLIS = 10_000;

  private final ServerSocket server;
  private final String state;
  private final CompletableFuture<Map<String, String>> answer = new CompletableFuture<>();

  private LoopbackRedirect(ServerSocket server, String state) {
    this.server = server;
    this.state = state;
  }

  /**
   * @param port 0 for a free one
   * @param state requests without it are turned away
   */
  static LoopbackRedirect open(int port, String state) {
    try {
      var socket = new ServerSocket(port, 16, InetAddress.ofLiteral("127.0.0.1"));
      var redirect = new LoopbackRedirect(socket, state);
      Thread.ofVirtual().start(redirect::accept);
      return redirect;
    } catch (IOException taken) {
      throw new StartException("cannot listen on 127.0.0.1:" + port + ": " + Reason.of(taken));
    }
  }

  String uri() {
    return "http://127.0.0.1:" + server.getLocalPort() + PATH;
  }

  /**
   * Waits for the browser.
   *
   * @throws StartException if it does not come, or brings an error
   */
  String code(Duration timeMax) {
    var given =
        answer.completeOnTimeout(Map.of(), timeMax.toMillis(), TimeUnit.MILLISECONDS).join();
    if (given.isEmpty()) {
      throw new StartException(
          "the browser did not come back in %d minutes; if it is on another machine, use --device"
              .formatted(timeMax.toMinutes()));
    }
    var code = given.get("code");
    if (code == null) {
      var said =
          given.getOrDefault("error", "no code")
              + " "
              + given.getOrDefault("error_description", "");
      throw new StartException(
          "the identity provider refused the sign-in: " + SignOnServer.printable(said).strip());
    }
    return code;
  }

  private void accept() {
    try {
      while (true) {
        var browser = server.accept();
        // Browsers open connections on which they send nothing.
        Thread.ofVirtual().start(() -> serve(browser));
      }
    } catch (IOException closed) {
      // The sign-in is over.
    }
  }

  private void serve(Socket browser) {
    try (browser) {
      browser.setSoTimeout(READ_MILLIS);
      var given = query(head(browser));
      boolean own = state.equals(given.get("state"));
      var response =
          """
          HTTP/1.1 %s\r
          Content-Type: text/plain; charset=utf-8\r
          Cache-Control: no-store\r
          Connection: close\r
          \r
          %s
          """
              .formatted(
                  own ? "200 OK" : "404 Not Found",
                  own
                      ? "You can close this tab. The terminal shows the result of coffer login."
                      : "This is not the sign-in that coffer login is waiting for.");
      browser.getOutputStream().write(response.getBytes(UTF_8));
      if (own) {
        answer.complete(given);
      }
    } catch (IOException gone) {
      // The browser may come again.
    }
  }

  private static String head(Socket browser) throws IOException {
    var head = new StringBuilder();
    var buffer = new byte[4096];
    while (head.indexOf("\r\n\r\n") < 0 && head.length() < HEAD_BYTES_MAX) {
      int count = browser.getInputStream().read(buffer);
      if (count < 0) {
        break;
      }
      head.append(new String(buffer, 0, count, UTF_8));
    }
    return head.toString();
  }

  private static Map<String, String> query(String head) {
    var given = new HashMap<String, String>();
    var words = head.split(" ", 3);
    if (words.length == 3 && words[1].startsWith(PATH + "?")) {
      for (var parameter : words[1].substring(PATH.length() + 1).split("&", -1)) {
        var pair = parameter.split("=", 2);
        if (pair.length == 2) {
          PercentCoding.decode(pair[1], true).ifPresent(value -> given.put(pair[0], value));
        }
      }
    }
    return given;
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
