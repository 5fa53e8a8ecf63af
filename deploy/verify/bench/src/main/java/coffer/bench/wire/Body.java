package coffer.bench.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Random;
import java.util.zip.CRC32C;

/**
 * The content of a request or object: a pattern that is repeated up to the length, so that 1 GiB
 * needs no memory and digests are computed only once, outside of measurements. Thread-safe.
 */
public final class Body {
  /** The empty body. */
  public static final Body EMPTY = of(new byte[0]);

  private static final int PRIME_BYTES = 65_521;
  private static final byte[] PATTERN = pattern();
  private static final ByteBuffer SENT_PATTERN =
      ByteBuffer.allocateDirect(PATTERN.length).put(PATTERN).flip();

  private final byte[] pattern;

  /**
   * A direct buffer of the shared pattern, from which the kernel copies; otherwise the pattern
   * itself.
   */
  private final ByteBuffer sent;

  private final long length;
  private volatile String sha256Hex = "";
  private volatile long crc32c = -1;

  private Body(byte[] pattern, ByteBuffer sent, long length) {
    this.pattern = pattern;
    this.sent = sent;
    this.length = length;
  }

  /** Creates a body of the given bytes. */
  public static Body of(byte[] bytes) {
    return new Body(bytes, ByteBuffer.wrap(bytes), bytes.length);
  }

  /**
   * Creates the body of an object, which depends only on its length and is random within each MiB.
   */
  public static Body ofLength(long length) {
    return new Body(PATTERN, SENT_PATTERN, length);
  }

  /**
   * Creates a body that differs for each seed. Its pattern has a prime length, so that a chunk from
   * another place of the same object differs too.
   */
  public static Body distinct(long seed, long length) {
    var pattern = new byte[PRIME_BYTES];
    new Random(seed).nextBytes(pattern);
    return new Body(pattern, ByteBuffer.wrap(pattern), length);
  }

  /** Returns a copy of a range. */
  public Body range(long from, long count) throws IOException {
    var bytes = ByteBuffer.allocate(Math.toIntExact(count));
    pieces(from, count, bytes::put);
    return of(bytes.array());
  }

  /** Whether this body was made by {@link #ofLength}. */
  boolean dependsOnlyOnLength() {
    return pattern == PATTERN;
  }

  private static byte[] pattern() {
    var pattern = new byte[1 << 20];
    new Random(1).nextBytes(pattern);
    return pattern;
  }

  public long length() {
    return length;
  }

  /** A consumer of pieces. */
  @FunctionalInterface
  public interface Sink {
    void take(byte[] bytes, int offset, int length) throws IOException;
  }

  /** Passes a range to the sink, as read-only slices of the pattern. */
  public void pieces(long from, long count, Sink sink) throws IOException {
    for (long at = from; at < from + count; ) {
      int offset = (int) (at % pattern.length);
      int some = (int) Math.min(pattern.length - offset, from + count - at);
      sink.take(pattern, offset, some);
      at += some;
    }
  }

  /** Returns buffers for a head and a range of the body, as slices of the pattern. */
  public ByteBuffer[] withHead(byte[] head, long from, long count) throws IOException {
    var slices = new ArrayList<ByteBuffer>();
    slices.add(ByteBuffer.wrap(head));
    pieces(from, count, (bytes, offset, some) -> slices.add(sent.slice(offset, some)));
    return slices.toArray(ByteBuffer[]::new);
  }

  /** Returns the SHA-256 of the whole body in lower case hex, computed once. */
  public String sha256Hex() {
    if (sha256Hex.isEmpty()) {
      try {
        var digest = MessageDigest.getInstance("SHA-256");
        pieces(0, length, digest::update);
        sha256Hex = HexFormat.of().formatHex(digest.digest());
      } catch (GeneralSecurityException | IOException impossible) {
        throw new IllegalStateException(impossible);
      }
    }
    return sha256Hex;
  }

  /** Returns the CRC-32C of a range; that of the whole body is computed once. */
  long crc32c(long from, long count) {
    boolean all = from == 0 && count == length;
    if (all && crc32c >= 0) {
      return crc32c;
    }
    var crc = new CRC32C();
    try {
      pieces(from, count, crc::update);
    } catch (IOException impossible) {
      throw new IllegalStateException(impossible);
    }
    if (all) {
      crc32c = crc.getValue();
    }
    return crc.getValue();
  }
}
