package coffer.http.server;

import org.apache.pekko.util.ByteString;

/** A request head and its partially received body. */
final class BufferedRequest {
  private final ByteString head;
  private final byte[] body;
  private int filled;

  BufferedRequest(ByteString head, byte[] body) {
    this.head = head;
    this.body = body;
  }

  int missing() {
    return body.length - filled;
  }

  void take(byte[] bytes, int from, int length) {
    System.arraycopy(bytes, from, body, filled, length);
    filled += length;
  }

  ByteString bytes() {
    return head.concat(ByteString.fromArrayUnsafe(body, 0, filled));
  }
}
