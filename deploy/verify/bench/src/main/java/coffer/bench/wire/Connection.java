package coffer.bench.wire;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Locale;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A persistent HTTP/1.1 connection with one request in flight. It is opened on demand, and again
 * after a failure or if the server closes it. Not thread-safe.
 */
final class Connection implements AutoCloseable {
  private final Endpoint endpoint;
  private final SSLSocketFactory tls;
  private final ReadTimeouts timeouts;
  private @Nullable Open open;
  private @Nullable Throttle throttle;

  /** Zero leaves it to the kernel. */
  private int sendBufferBytes;

  /**
   * The head of a response.
   *
   * @param error status and content if the status is 300 or more; otherwise empty
   * @param retryAfter zero without that header
   */
  record Response(int status, String etag, String error, Duration retryAfter) {}

  private record Open(Transport wire, ResponseReader in) {}

  Connection(Endpoint endpoint, SSLSocketFactory tls) {
    this(endpoint, tls, ReadTimeouts.DEFAULT);
  }

  Connection(Endpoint endpoint, SSLSocketFactory tls, ReadTimeouts timeouts) {
    this.endpoint = endpoint;
    this.tls = tls;
    this.timeouts = timeouts;
  }

  /** Opens the connection if necessary. */
  void connect() throws IOException {
    used();
  }

  /** Closes the connection, and throttles those that follow. */
  void throttle(Throttle next) {
    close();
    throttle = next;
  }

  /** Closes the connection, and fixes the send buffer of those that follow. */
  void limitSendBuffer(int bytes) {
    close();
    sendBufferBytes = bytes;
  }

  private Transport transport() throws IOException {
    var slow = throttle;
    var socket = endpoint.tls() ? new Socket() : SocketChannel.open().socket();
    try {
      if (slow != null) {
        // Linux would otherwise grow the buffers to megabytes, which hide a client's pace.
        socket.setReceiveBufferSize(ThrottledTransport.BUFFER_BYTES);
        socket.setSendBufferSize(ThrottledTransport.BUFFER_BYTES);
      } else if (sendBufferBytes > 0) {
        socket.setSendBufferSize(sendBufferBytes);
      }
      socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()));
      Transport wire =
          endpoint.tls()
              ? TlsTransport.over(socket, endpoint, tls)
              : new TcpTransport(socket.getChannel(), timeouts);
      return slow == null ? wire : new ThrottledTransport(wire, slow);
    } catch (IOException failed) {
      socket.close();
      throw failed;
    }
  }

  private Open used() throws IOException {
    var used = open;
    if (used == null) {
      var wire = transport();
      used = new Open(wire, new ResponseReader(wire));
      open = used;
    }
    return used;
  }

  /**
   * Sends head and body with as few writes as possible, and reads the response.
   *
   * @param headOnly whether the request is a HEAD, whose response has a length but no content
   * @param content receives the content of a response with a status below 300
   */
  Response exchange(byte[] head, Body body, boolean headOnly, ContentSink content)
      throws IOException {
    var used = used();
    try {
      used.wire.write(body.withHead(head, 0, body.length()));
    } catch (IOException cut) {
      return answerBefore(cut, used);
    }
    try {
      return read(used.in, headOnly, content);
    } catch (IOException failed) {
      close();
      throw failed;
    }
  }

  /**
   * Reads the response of a server that refused the request before it had all of the body, and
   * closed the connection. It says why the rest could not be written.
   */
  private Response answerBefore(IOException cut, Open used) throws IOException {
    try {
      var response = read(used.in, false, new ContentSink.Text());
      if (response.status() >= 300) {
        return response;
      }
    } catch (IOException | RuntimeException none) {
      cut.addSuppressed(none);
    } finally {
      close();
    }
    throw new IOException(endpoint + " closed the connection during a request", cut);
  }

  private Response read(ResponseReader in, boolean headOnly, ContentSink content)
      throws IOException {
    int status = Integer.parseInt(in.line().substring(9, 12));
    long length = 0;
    boolean chunked = false;
    boolean closing = false;
    var etag = "";
    var retryAfter = Duration.ZERO;
    for (var header = in.line(); !header.isEmpty(); header = in.line()) {
      int colon = header.indexOf(':');
      var value = header.substring(colon + 1).strip();
      switch (header.substring(0, Math.max(colon, 0)).toLowerCase(Locale.ROOT)) {
        case "content-length" -> length = Long.parseLong(value);
        case "etag" -> etag = value;
        case "retry-after" ->
            retryAfter =
                Duration.ofSeconds(value.matches("[0-9]{1,9}") ? Long.parseLong(value) : 0);
        case "transfer-encoding" -> chunked = true;
        case "connection" -> closing = value.equalsIgnoreCase("close");
        default -> {}
      }
    }
    var error = new ContentSink.Text();
    var taker = status >= 300 ? error : content;
    if (headOnly || status == 204) {
      length = 0;
    } else if (chunked) {
      for (long size = chunkSize(in); size > 0; size = chunkSize(in)) {
        in.content(size, taker);
        in.line();
      }
      while (!in.line().isEmpty()) {
        // skip the trailer
      }
    } else {
      in.content(length, taker);
    }
    if (closing) {
      close();
    }
    return new Response(status, etag, status >= 300 ? status + " " + error : "", retryAfter);
  }

  private static long chunkSize(ResponseReader in) throws IOException {
    return Long.parseLong(in.line().split(";", 2)[0].strip(), 16);
  }

  @Override
  public void close() {
    var used = open;
    if (used != null) {
      try {
        used.wire.close();
      } catch (IOException alreadyGone) {
        // The connection is no longer used.
      }
      open = null;
    }
  }
}
