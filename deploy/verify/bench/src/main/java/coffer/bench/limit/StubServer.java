package coffer.bench.limit;

import coffer.bench.wire.ContentSink;
import coffer.bench.wire.Endpoint;
import coffer.bench.wire.ResponseReader;
import coffer.bench.wire.TcpTransport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/**
 * A stub server that responds to every request immediately and stores nothing. It shows the limit
 * of the client and the loopback, which no real server can exceed with this client on this machine.
 * Listens on 127.0.0.1 only, with a thread per connection.
 */
public final class StubServer implements AutoCloseable {
  private static final int BACKLOG = 1024;

  private final ServerSocketChannel listening;
  private final Endpoint endpoint;

  public StubServer() throws IOException {
    var loopback = InetAddress.getByName("127.0.0.1");
    listening = ServerSocketChannel.open().bind(new InetSocketAddress(loopback, 0), BACKLOG);
    endpoint = new Endpoint(false, "127.0.0.1", listening.socket().getLocalPort());
    Thread.ofPlatform().daemon().start(this::accept);
  }

  /** Returns the address of the server. */
  public Endpoint endpoint() {
    return endpoint;
  }

  private void accept() {
    try {
      while (true) {
        var channel = listening.accept();
        Thread.ofPlatform().daemon().start(() -> serve(channel));
      }
    } catch (IOException closed) {
      // The server was closed.
    }
  }

  private void serve(SocketChannel channel) {
    try (var wire = new TcpTransport(channel)) {
      var in = new ResponseReader(wire);
      while (true) {
        var request = in.line();
        long length = 0;
        var range = "";
        for (var header = in.line(); !header.isEmpty(); header = in.line()) {
          if (header.regionMatches(true, 0, "content-length:", 0, 15)) {
            length = Long.parseLong(header.substring(15).strip());
          } else if (header.regionMatches(true, 0, "range:", 0, 6)) {
            range = header.substring(6).strip();
          }
        }
        in.content(length, new ContentSink.Skipped());
        int blank = request.indexOf(' ');
        var answer =
            StubResponse.to(
                request.substring(0, blank),
                request.substring(blank + 1, request.lastIndexOf(' ')),
                range);
        var head =
            "HTTP/1.1 "
                + answer.status()
                + " Stub\r\nETag: \"stub\"\r\nContent-Length: "
                + answer.count()
                + "\r\n\r\n";
        wire.write(
            answer
                .body()
                .withHead(
                    head.getBytes(StandardCharsets.ISO_8859_1), answer.from(), answer.count()));
      }
    } catch (IOException gone) {
      // The client closed the connection.
    }
  }

  @Override
  public void close() throws IOException {
    listening.close();
  }
}
