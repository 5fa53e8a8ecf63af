package coffer.node.client;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/**
 * A successful answer whose body is still arriving.
 *
 * @param headers by their names in lower case
 * @param connection is dropped by {@link #close}, unless the body has been read to its end
 */
public record Download(
    int status, Map<String, String> headers, InputStream body, Closeable connection)
    implements AutoCloseable {
  @Override
  public void close() {
    try {
      connection.close();
    } catch (IOException dropped) {
      // Nobody uses this connection again.
    }
  }
}
