package coffer.bench.wire;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A buffered reader of responses, by lines and lengths. Not thread-safe. */
public final class ResponseReader {
  private static final int LINE_BYTES_MAX = 64 * 1024;
  private static final int BUFFER_BYTES = 256 * 1024;

  /** Thousands of connections with small responses must fit into memory. */
  private static final int FIRST_BUFFER_BYTES = 16 * 1024;

  private final Transport wire;

  /** Received and unread bytes are between position and limit. */
  private ByteBuffer read;

  public ResponseReader(Transport wire) {
    this.wire = wire;
    this.read = wire.buffer(FIRST_BUFFER_BYTES).limit(0);
  }

  /**
   * Reads the next line without its line ending, as ASCII, which is sufficient by RFC 9112.
   *
   * @throws EOFException if the connection ends before the line
   */
  public String line() throws IOException {
    int looked = 0;
    while (true) {
      for (int at = read.position() + looked; at < read.limit(); at++) {
        if (read.get(at) == '\n') {
          return upTo(at);
        }
      }
      looked = read.remaining();
      if (looked >= LINE_BYTES_MAX) {
        throw new IOException("a line has more than " + LINE_BYTES_MAX + " bytes");
      }
      more("line");
    }
  }

  private String upTo(int newline) {
    var bytes = new byte[newline - read.position()];
    read.get(bytes);
    read.get();
    int end = bytes.length > 0 && bytes[bytes.length - 1] == '\r' ? bytes.length - 1 : bytes.length;
    return new String(bytes, 0, end, StandardCharsets.ISO_8859_1);
  }

  /**
   * Passes the next bytes to the sink as they arrive, in slices that are valid until the call
   * returns.
   *
   * @throws EOFException if the connection ends before
   */
  public void content(long length, ContentSink content) throws IOException {
    if (length > FIRST_BUFFER_BYTES && read.capacity() == FIRST_BUFFER_BYTES) {
      read = wire.buffer(BUFFER_BYTES).put(read).flip();
    }
    for (long left = length; left > 0; ) {
      if (!read.hasRemaining()) {
        more("response");
      }
      int some = (int) Math.min(left, read.remaining());
      content.take(read.slice(read.position(), some));
      read.position(read.position() + some);
      left -= some;
    }
  }

  private void more(String inside) throws IOException {
    if (read.limit() == FIRST_BUFFER_BYTES && read.capacity() == FIRST_BUFFER_BYTES) {
      read = wire.buffer(BUFFER_BYTES).put(read);
    } else {
      read.compact();
    }
    int n = wire.read(read);
    read.flip();
    if (n < 0) {
      throw new EOFException("the connection ended inside a " + inside);
    }
  }
}
