package coffer.http.server.socket;

import java.util.function.BooleanSupplier;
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
  private BooleanSupplier hasMemory = () -> true;

  /**
   * Sets what is asked just before each long read. A slow client's may come long after it was
   * announced.
   */
  public void allowLongReadsWhile(BooleanSupplier condition) {
    hasMemory = condition;
  }

  /** Announces that this many bytes will follow and may be held; 0 if none are known to. */
  public void expect(long coming) {
    bytes = Math.clamp(coming, USUAL_BYTES, BYTES_MAX);
  }

  public int bytes() {
    return bytes > USUAL_BYTES && hasMemory.getAsBoolean() ? bytes : USUAL_BYTES;
  }
}
