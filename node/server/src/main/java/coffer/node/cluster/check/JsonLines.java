package coffer.node.cluster.check;

import coffer.node.peer.route.WireJson;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Values as lines of JSON on a stream. Blocks. */
public final class JsonLines {
  /** Above the longest key with every byte escaped. */
  private static final int LINE_BYTES_MAX = 4 << 20;

  private JsonLines() {}

  public static void write(OutputStream out, Object value) throws IOException {
    out.write((WireJson.text(value) + "\n").getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  /**
   * @throws IOException also when the stream ends first, or the line is something else
   */
  private static <T> T read(InputStream in, Class<T> type) throws IOException {
    var line = new ByteArrayOutputStream();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0 || line.size() == LINE_BYTES_MAX) {
        throw new EOFException("the response was cut off");
      }
      line.write(next);
    }
    try {
      return WireJson.parse(line.toByteArray(), type);
    } catch (IllegalArgumentException malformed) {
      throw new IOException("the response is malformed", malformed);
    }
  }

  /** Passes events on up to the end, which is left out. */
  static void relay(InputStream answer, CheckEvent.Sink sink) throws IOException {
    var in = new BufferedInputStream(answer);
    for (var event = read(in, CheckEvent.class);
        !(event instanceof CheckEvent.End);
        event = read(in, CheckEvent.class)) {
      sink.accept(event);
    }
  }
}
