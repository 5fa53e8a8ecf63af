package coffer.http.server.socket;

import org.apache.pekko.stream.Attributes;

/**
 * The number of bytes that a connection reads at a time, which a later stage of its stream may
 * raise. Not thread-safe: both stages must be fused.
 */
public final class ReadSize implements Attributes.Attribute {
  /** What anybody can make a connection hold, twice over. */
  public static final int USUAL_BYTES = 32 * 1024;

  /** Longer reads would not stay in a core's cache while they are hashed and encrypted. */
  public static final int BYTES_MAX = 256 * 1024;

  private int bytes = USUAL_BYTES;

  /** Announces that this many bytes will follow and may be held; 0 if none are known to. */
  public void expect(long coming) {
    bytes = Math.clamp(coming, USUAL_BYTES, BYTES_MAX);
  }

  public int bytes() {
    return bytes;
  }
}
