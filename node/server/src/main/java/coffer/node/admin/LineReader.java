package coffer.node.admin;

import coffer.admin.AdminException;
import coffer.admin.AdminJson;
import coffer.admin.AdminPart;
import coffer.admin.AdminReader;
import coffer.stage.Reason;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * An answer that arrives as lines of JSON. The stream must fail if it is cut off, as HTTP's chunks
 * and lengths make it do.
 *
 * @param from names the sender in errors
 */
record LineReader(InputStream in, Closeable connection, String from) implements AdminReader {
  /** Above the longest key with every byte escaped, and the status of the largest cluster. */
  private static final int LINE_BYTES_MAX = 16 << 20;

  private static final byte[] FAILURE_MARK =
      AdminPart.FAILURE_MARK.getBytes(StandardCharsets.UTF_8);

  static LineReader of(InputStream in, Closeable connection, String from) {
    return new LineReader(new BufferedInputStream(in), connection, from);
  }

  @Override
  public AdminPart read() {
    try {
      var line = new ByteArrayOutputStream();
      for (int next = in.read(); next != '\n'; next = in.read()) {
        if (next < 0 && line.size() == 0) {
          return new AdminPart.End();
        }
        if (next < 0 || line.size() == LINE_BYTES_MAX) {
          throw new EOFException("a line has no end");
        }
        line.write(next);
      }
      var json = line.toByteArray();
      if (Arrays.mismatch(json, FAILURE_MARK) == FAILURE_MARK.length) {
        return AdminJson.output(json, AdminPart.Failed.class);
      }
      return json.length == 0 ? new AdminPart.Idle() : new AdminPart.Value(json);
    } catch (IOException broken) {
      return new AdminPart.Failed(
          AdminException.unreachable("the answer of " + from + " was cut off: " + Reason.of(broken))
              .body());
    }
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (IOException dropped) {
      // Nobody uses this connection again.
    }
  }
}
