package coffer.node.client;

import java.io.IOException;
import java.io.InputStream;

/**
 * A body of known length that reads its end with its last byte. Only that returns the connection to
 * the pool, and a reader who knows the length never asks for more.
 */
final class CountedBody extends InputStream {
  private final InputStream body;
  private long left;

  /**
   * @param length negative if it is not known
   */
  CountedBody(InputStream body, long length) throws IOException {
    this.body = body;
    this.left = length;
    closeAtEnd();
  }

  @Override
  public int read() throws IOException {
    var one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    if (left == 0) {
      return -1;
    }
    int count = body.read(buffer, offset, length);
    left -= Math.max(0, count);
    closeAtEnd();
    return count;
  }

  private void closeAtEnd() throws IOException {
    if (left == 0) {
      body.close();
    }
  }
}
