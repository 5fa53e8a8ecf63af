package coffer.bench.wire;

import java.io.IOException;
import java.nio.ByteBuffer;

/** A bidirectional connection. Not thread-safe, except for {@link #close}. */
public sealed interface Transport extends AutoCloseable
    permits TcpTransport, ThrottledTransport, TlsTransport {

  /** Allocates a buffer that can be read into without a copy. */
  ByteBuffer buffer(int bytes);

  /**
   * Waits for bytes and reads the available ones.
   *
   * @return number of bytes; -1 at the end of the connection
   */
  int read(ByteBuffer into) throws IOException;

  /** Sends the remaining bytes of all buffers with as few writes as possible. */
  void write(ByteBuffer... pieces) throws IOException;

  @Override
  void close() throws IOException;
}
