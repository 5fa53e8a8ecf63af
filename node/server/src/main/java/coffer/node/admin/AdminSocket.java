package coffer.node.admin;

import coffer.admin.AdminAnswer;
import coffer.admin.AdminApi;
import coffer.admin.AdminCaller;
import coffer.admin.AdminException;
import coffer.admin.AdminJson;
import coffer.admin.AdminPart;
import coffer.admin.AdminRequest;
import coffer.node.peer.FolderSocket;
import coffer.stage.Reason;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import jdk.net.ExtendedSocketOptions;
import org.apache.hc.core5.http.ContentLengthStrategy;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.impl.io.ChunkedOutputStream;
import org.apache.hc.core5.http.impl.io.ContentLengthInputStream;
import org.apache.hc.core5.http.impl.io.DefaultHttpRequestParser;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;
import org.apache.hc.core5.http.impl.io.SessionOutputBufferImpl;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The admin API on the socket in the data folder: HTTP/1.1 without signatures, one request on each
 * connection. It uses no thread, identity or key of the S3 port, and so answers when that cannot.
 */
public final class AdminSocket implements AutoCloseable {
  static final Http1Config LIMITS =
      Http1Config.custom().setMaxLineLength(16 << 10).setMaxHeaderCount(64).build();
  static final int BUFFER_BYTES = 8 << 10;

  private static final Logger LOG = LoggerFactory.getLogger(AdminSocket.class);
  private static final int CONNECTIONS_MAX = 64;
  private static final Duration REQUEST_MAX = Duration.ofSeconds(10);
  private static final Duration PAUSE = Duration.ofMillis(100);

  private final Path data;
  private final AdminApi api;
  private final ServerSocketChannel listening;
  private final Set<SocketChannel> connections = ConcurrentHashMap.newKeySet();

  private AdminSocket(Path data, AdminApi api, ServerSocketChannel listening) {
    this.data = data;
    this.api = api;
    this.listening = listening;
  }

  /** Starts answering; empty on a file system without sockets. */
  public static Optional<AdminSocket> listen(Path data, AdminApi api, FolderSocket.Binder sockets) {
    try {
      var socket = new AdminSocket(data, api, sockets.listen(FolderSocket.ADMIN, data));
      Thread.ofPlatform().daemon().name("coffer-admin-socket").start(socket::accept);
      return Optional.of(socket);
    } catch (IOException | UnsupportedOperationException failed) {
      LOG.warn(
          "commands reach this node only with --url: no socket in {}: {}", data, Reason.of(failed));
      return Optional.empty();
    }
  }

  private void accept() {
    while (listening.isOpen()) {
      try {
        var connection = listening.accept();
        if (connections.size() < CONNECTIONS_MAX) {
          connections.add(connection);
          Thread.ofPlatform().daemon().name("coffer-admin-socket").start(() -> serve(connection));
        } else {
          connection.close();
        }
      } catch (IOException failed) {
        LOG.debug("no connection at the admin socket: {}", Reason.of(failed));
        // Such as for lack of descriptors.
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
  }

  private void serve(SocketChannel connection) {
    try (connection;
        var answer = begin(connection)) {
      var out = new BufferedOutputStream(Channels.newOutputStream(connection));
      var first = answer.read();
      if (answer.isStream() && !(first instanceof AdminPart.Failed)) {
        head(out, 200, "application/x-ndjson\r\nTransfer-Encoding: chunked");
        var chunks =
            new ChunkedOutputStream(new SessionOutputBufferImpl(BUFFER_BYTES), out, BUFFER_BYTES);
        PeerForwarding.write(first, answer, chunks);
        chunks.close();
        return;
      }
      while (first instanceof AdminPart.Idle) {
        first = answer.read();
      }
      if (first instanceof AdminPart.Failed(var error)) {
        whole(out, error.status(), new AdminPart.Value(AdminJson.bytes(error)));
      } else {
        whole(out, 200, first);
      }
    } catch (IOException broken) {
      LOG.debug("a connection at the admin socket broke: {}", Reason.of(broken));
    } finally {
      connections.remove(connection);
    }
  }

  private AdminAnswer begin(SocketChannel connection) throws IOException {
    try {
      return api.fromSocket(request(connection));
    } catch (HttpException | MessageConstraintException malformed) {
      return AdminAnswer.of(AdminException.invalid("the request is not valid HTTP"));
    } catch (AdminException refused) {
      return AdminAnswer.of(refused);
    }
  }

  private static AdminRequest request(SocketChannel connection) throws IOException, HttpException {
    var in = new TimedInput(connection, REQUEST_MAX);
    var buffer = new SessionInputBufferImpl(BUFFER_BYTES, LIMITS.getMaxLineLength());
    var head = new DefaultHttpRequestParser(LIMITS).parse(buffer, in);
    if (head == null) {
      throw new EOFException("no request");
    }
    long length = DefaultContentLengthStrategy.INSTANCE.determineLength(head);
    if (length == ContentLengthStrategy.CHUNKED || length > AdminRequest.BODY_BYTES_MAX) {
      throw AdminException.invalid("a body needs a Content-Length of at most 1 MiB");
    }
    var body = new ContentLengthInputStream(buffer, in, Math.max(length, 0)).readAllBytes();
    var agent = head.getFirstHeader("user-agent");
    var user = connection.getOption(ExtendedSocketOptions.SO_PEERCRED).user().getName();
    var caller = caller(user, agent == null ? "" : agent.getValue());
    return AdminRequest.of(head.getMethod(), head.getPath(), body, caller);
  }

  /** Returns a user of this machine as the caller of a new request. */
  static AdminCaller caller(String user, String agent) {
    return new AdminCaller(
        Map.of("type", "LocalUser", "userName", user),
        "local",
        agent,
        UUID.randomUUID().toString());
  }

  private static void whole(OutputStream out, int status, AdminPart value) throws IOException {
    var body = value.line();
    head(out, status, "application/json\r\nContent-Length: " + body.length);
    out.write(body);
    out.flush();
  }

  private static void head(OutputStream out, int status, String content) throws IOException {
    var head =
        "HTTP/1.1 " + status + " \r\nConnection: close\r\nContent-Type: " + content + "\r\n\r\n";
    out.write(head.getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public void close() throws IOException {
    listening.close();
    FolderSocket.ADMIN.delete(data);
    for (var connection : connections) {
      connection.close();
    }
  }
}
