package coffer.node.storage;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.OptionalLong;

/**
 * The id of a blob, 16 bytes: {@code lane (1) | milliseconds since 1970 (6) | random (9)}. The lane
 * byte selects the place of its chunks, so that a read needs one lookup; the time places new blobs
 * next to each other on disk, and has no other meaning.
 */
public final class BlobId {
  public static final int BYTES = 16;

  /** The order of their bytes, and of their hex digits. */
  public static final Comparator<BlobId> ORDER =
      Comparator.comparing(BlobId::bytes, Arrays::compareUnsigned);

  /** The storage layout of a blob's chunks. */
  public enum Lane {
    /**
     * Packed with other blobs into shared tables, after a journal: all that are too small for the
     * others.
     */
    PACKED((byte) 1),
    /**
     * Tables of their own, written outside the database and ingested whole: large blobs while some
     * nodes run releases that do not know {@link #FILE}.
     */
    LARGE((byte) 2),
    /** A file of its own. */
    FILE((byte) 3);

    private final byte tag;

    Lane(byte tag) {
      this.tag = tag;
    }
  }

  /**
   * Blobs of at least this many stored bytes, or of unknown length, get a file of their own.
   * Smaller ones are faster by sharing flushes.
   */
  static final long FILE_BYTES_MIN = 512L << 10;

  /** As {@link #FILE_BYTES_MIN}, for tables. */
  static final long TABLE_BYTES_MIN = 8L << 20;

  private final byte[] bytes;
  private final Lane lane;

  private BlobId(byte[] bytes, Lane lane) {
    this.bytes = bytes;
    this.lane = lane;
  }

  public static BlobId create(Lane lane, Clock clock, SecureRandom random) {
    var tail = new byte[9];
    random.nextBytes(tail);
    var bytes =
        ByteBuffer.allocate(BYTES)
            .putLong(((long) lane.tag << 56) | (clock.millis() & 0xff_ffff_ffff_ffL) << 8)
            .put(7, tail)
            .array();
    return new BlobId(bytes, lane);
  }

  /** Parses 32 lower-case hex digits; throws IllegalArgumentException for anything else. */
  public static BlobId parse(String hex) {
    var id = of(HexFormat.of().parseHex(hex));
    if (!id.hex().equals(hex)) {
      throw new IllegalArgumentException("not a blob id");
    }
    return id;
  }

  public static BlobId of(byte[] bytes) {
    if (bytes.length == BYTES) {
      for (var lane : Lane.values()) {
        if (lane.tag == bytes[0]) {
          return new BlobId(bytes.clone(), lane);
        }
      }
    }
    throw new IllegalArgumentException("not a blob id");
  }

  /**
   * The lane for a blob.
   *
   * @param storedBytes its length, if known
   * @param files whether all nodes know {@link Lane#FILE}
   */
  public static Lane laneFor(OptionalLong storedBytes, boolean files) {
    long bytes = storedBytes.orElse(Long.MAX_VALUE);
    if (files) {
      return bytes >= FILE_BYTES_MIN ? Lane.FILE : Lane.PACKED;
    }
    return bytes >= TABLE_BYTES_MIN ? Lane.LARGE : Lane.PACKED;
  }

  public long millis() {
    return ByteBuffer.wrap(bytes).getLong() >>> 8 & 0xffff_ffff_ffffL;
  }

  public Lane lane() {
    return lane;
  }

  public byte[] bytes() {
    return bytes;
  }

  public String hex() {
    return HexFormat.of().formatHex(bytes);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof BlobId that && Arrays.equals(bytes, that.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return hex();
  }
}
