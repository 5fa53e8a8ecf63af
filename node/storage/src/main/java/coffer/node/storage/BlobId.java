package coffer.node.storage;

import coffer.node.peer.placement.PieceId;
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
 * next to each other on disk, and has no other meaning. It also stands for one {@link PieceId
 * piece} of a blob.
 */
public final class BlobId {
  public static final int BYTES = 16;

  /** The order of their texts, in which the pieces of a blob are adjacent. */
  public static final Comparator<BlobId> BY_NAME =
      Comparator.comparing(BlobId::name, Arrays::compareUnsigned);

  /** The order of their keys. */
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
     * Tables of their own, written outside the database and ingested whole: the large blobs of
     * release 0.1.0. Only repairs and restores still write them.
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

  /** The first byte of a blob with a file that stays a copy; see {@link PieceId#isCodable}. */
  private static final byte UNCODED = 4;

  /** The first byte of a blob whose copies are files, and whose shards are packed. */
  private static final byte SMALL = 5;

  /** The length of a {@link #name} other than that of a blob, and of the key of a shard. */
  public static final int NAME_BYTES = BYTES + 3;

  /** The number of a copy is in the high half of its key's first byte. */
  private static final int COPY_SHIFT = 4;

  private final byte[] bytes;
  private final byte[] name;
  private final Lane lane;

  private BlobId(byte[] bytes, byte[] name, Lane lane) {
    this.bytes = bytes;
    this.name = name;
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
    return new BlobId(bytes, bytes, lane);
  }

  /** Parses the text of a {@link PieceId}; throws IllegalArgumentException for anything else. */
  public static BlobId parse(String hex) {
    var id = of(HexFormat.of().parseHex(hex));
    if (!id.hex().equals(hex)) {
      throw new IllegalArgumentException("not a blob id");
    }
    return id;
  }

  /** The inverse of both {@link #bytes} and {@link #name}. */
  public static BlobId of(byte[] stored) {
    if (stored.length == NAME_BYTES) {
      return of(PieceId.parse(HexFormat.of().formatHex(stored)));
    }
    if (stored.length != BYTES) {
      throw new IllegalArgumentException("not a blob id");
    }
    var blob = stored.clone();
    int copy = stored[0] >> COPY_SHIFT;
    blob[0] &= (1 << COPY_SHIFT) - 1;
    return copy == 0
        ? new BlobId(blob, blob, laneOf(blob[0]))
        : of(new PieceId.Copy(HexFormat.of().formatHex(blob), copy));
  }

  private static BlobId of(PieceId piece) {
    var name = HexFormat.of().parseHex(piece.text());
    var lane = laneOf(name[0]);
    return switch (piece) {
      case PieceId.Shard _ -> new BlobId(name, name, name[0] == SMALL ? Lane.PACKED : Lane.FILE);
      case PieceId.Copy(var _, int number) -> {
        var key = Arrays.copyOf(name, BYTES);
        key[0] |= (byte) (number << COPY_SHIFT);
        yield new BlobId(key, name, lane);
      }
    };
  }

  private static Lane laneOf(byte first) {
    for (var lane : Lane.values()) {
      if (lane.tag == (first == UNCODED || first == SMALL ? Lane.FILE.tag : first)) {
        return lane;
      }
    }
    throw new IllegalArgumentException("not a blob id");
  }

  /** For a new blob: an id like this one, of a blob that is never coded. */
  public BlobId uncoded() {
    return lane == Lane.PACKED ? this : beginningWith(UNCODED);
  }

  /** For a new blob: an id like this one, of a {@linkplain PieceId#isSmall small} coded blob. */
  public BlobId small() {
    return beginningWith(SMALL);
  }

  private BlobId beginningWith(byte first) {
    var changed = Arrays.copyOf(name, BYTES);
    changed[0] = first;
    return of(changed);
  }

  /**
   * The lane for a blob.
   *
   * @param storedBytes its length, if known
   */
  public static Lane laneFor(OptionalLong storedBytes) {
    return storedBytes.orElse(Long.MAX_VALUE) >= FILE_BYTES_MIN ? Lane.FILE : Lane.PACKED;
  }

  public long millis() {
    return ByteBuffer.wrap(bytes).getLong() >>> 8 & 0xffff_ffff_ffffL;
  }

  public Lane lane() {
    return lane;
  }

  /** Its key in a chunk store: {@link #BYTES} long, except for a shard. */
  public byte[] bytes() {
    return bytes;
  }

  /** The bytes of its text: the blob's id, then what tells its pieces apart. */
  public byte[] name() {
    return name;
  }

  /** Whether it is the id of a blob, and so of its first copy. */
  public boolean isPlain() {
    return name.length == BYTES;
  }

  public boolean isShard() {
    return bytes.length > BYTES;
  }

  /** The id of the blob that this is a piece of. */
  public BlobId blob() {
    return isPlain() ? this : of(Arrays.copyOf(name, BYTES));
  }

  /** Another copy of the blob, for another drive. */
  public BlobId copy(int number) {
    return of(new PieceId.Copy(blob().hex(), number));
  }

  public PieceId piece() {
    return PieceId.parse(hex());
  }

  /** The text of its {@link PieceId}. */
  public String hex() {
    return HexFormat.of().formatHex(name);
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
