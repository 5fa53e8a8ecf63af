package coffer.node.admin;

import coffer.admin.AdminException;
import coffer.admin.AdminJson;
import coffer.admin.AdminReader;
import coffer.admin.AdminRoute;
import coffer.node.config.DataFolder;
import coffer.node.peer.FolderSocket;
import coffer.stage.Reason;
import coffer.store.text.PercentCoding;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.impl.io.ChunkedInputStream;
import org.apache.hc.core5.http.impl.io.ContentLengthInputStream;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParser;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;

/** The way through the socket in a data folder. */
record SocketTransport(Path data) implements AdminTransport {
  private static final Duration SILENCE_MAX = Duration.ofMinutes(1);

  /** A change may wait for drives or a quorum, and its answer has no heartbeats. */
  private static final Duration CHANGE_MAX = Duration.ofMinutes(10);

  @Override
  public AdminReader open(AdminRoute<?, ?> route, Map<String, String> query, byte[] body) {
    var socket = connect();
    var name = "the node of " + data;
    try {
      var parameters =
          query.entrySet().stream()
              .map(one -> one.getKey() + "=" + PercentCoding.encode(one.getValue(), false))
              .collect(Collectors.joining("&"));
      var head =
          route.method()
              + " "
              + AdminRoute.PREFIX
              + route.path()
              + "?"
              + parameters
              + " HTTP/1.1\r\nHost: localhost\r\nUser-Agent: coffer\r\nContent-Length: "
              + body.length
              + "\r\n\r\n";
      var out = Channels.newOutputStream(socket);
      out.write(head.getBytes(StandardCharsets.US_ASCII));
      out.write(body);
      boolean prompt = route.is(AdminRoute.Trait.STREAM) || route.method().equals("GET");
      var in = new TimedInput(socket, prompt ? SILENCE_MAX : CHANGE_MAX);
      var buffer = new SessionInputBufferImpl(AdminSocket.BUFFER_BYTES);
      var answer = new DefaultHttpResponseParser(AdminSocket.LIMITS).parse(buffer, in);
      if (answer == null) {
        throw new EOFException("it closed the connection");
      }
      long length = DefaultContentLengthStrategy.INSTANCE.determineLength(answer);
      var content =
          length < 0
              ? new ChunkedInputStream(buffer, in)
              : new ContentLengthInputStream(buffer, in, length);
      var reader = LineReader.of(content, socket, name);
      if (answer.getCode() == 200) {
        return reader;
      }
      try (reader) {
        throw AdminJson.output(reader.whole(), AdminException.Body.class).exception();
      }
    } catch (IOException | HttpException failed) {
      try (socket) {
        throw AdminException.unreachable(name + " did not answer: " + Reason.of(failed));
      } catch (IOException alsoFailed) {
        throw new UncheckedIOException(alsoFailed);
      }
    }
  }

  private SocketChannel connect() {
    try {
      return FolderSocket.ADMIN.connect(data);
    } catch (IOException none) {
      throw AdminException.unreachable(
          Files.isDirectory(data) && !Files.isExecutable(data)
              ? "this user may not enter "
                  + data
                  + ": run the command as the node's user, or use --url"
              : "no running node serves " + data + adviceIfWithoutStore());
    }
  }

  /** A node that has lost its data folder may still run from a mirror on another drive. */
  private String adviceIfWithoutStore() {
    return DataFolder.exists(data)
        ? ""
        : ". It holds no store: if its disk is not mounted, name another drive of the node with"
            + " --drive";
  }
}
