package coffer.node.peer;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/**
 * The body of a response, of known length or chunked (RFC 9112, section 7.1). Returns the
 * connection to its pool at the end, or when closed.
 */
final class AnswerStream extends InputStream {
  private static final int HEX = 16;

  /** The end of the use of a connection. */
  interface Ending {
    void end(boolean lasting);
  }

  private final InputStream in;
  private final boolean chunked;
  private final Ending ending;
  private long left;
  private boolean first = true;
  private boolean whole;
  private boolean ended;

  /**
   * @param length -1 if chunked
   */
  AnswerStream(PeerConnection connection, long length, Ending ending) {
    this.in = connection.in();
    this.chunked = length < 0;
    this.left = Math.max(length, 0);
    this.ending = ending;
    if (!chunked && left == 0) {
      finish();
    }
  }

  @Override
  public int read() throws IOException {
    var one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (whole || length == 0) {
      return whole ? -1 : 0;
    }
    if (ended) {
      throw new IOException("the response is closed");
    }
    try {
      if (left == 0) {
        left = nextChunk();
        if (left == 0) {
          finish();
          return -1;
        }
      }
      int count = in.read(into, offset, (int) Math.min(length, left));
      if (count < 0) {
        throw new EOFException("truncated response");
      }
      left -= count;
      if (left == 0 && !chunked) {
        finish();
      }
      return count;
    } catch (IOException failed) {
      close();
      throw failed;
    }
  }

  /** Reads the size of the next chunk; 0 after the last. */
  private long nextChunk() throws IOException {
    if (!first && !HeadLines.line(in).isEmpty()) {
      throw new IOException("a chunk is longer than its size");
    }
    first = false;
    long size;
    try {
      size = Long.parseUnsignedLong(HeadLines.line(in), HEX);
    } catch (NumberFormatException malformed) {
      throw new IOException("a chunk without a size", malformed);
    }
    if (size == 0 && !HeadLines.line(in).isEmpty()) {
      throw new IOException("unexpected bytes after the end of a response");
    }
    return size;
  }

  private void finish() {
    whole = true;
    end(true);
  }

  private void end(boolean lasting) {
    if (!ended) {
      ended = true;
      ending.end(lasting);
    }
  }

  /** Closes the connection unless everything was read. */
  @Override
  public void close() {
    end(false);
  }
}
