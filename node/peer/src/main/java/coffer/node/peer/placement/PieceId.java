package coffer.node.peer.placement;

import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The id of what one drive holds of a blob: a copy, or a shard.
 *
 * <p>Its text is the blob's id and, in hex, {@code data shards (u8) | parity shards (u8) | number
 * (u8)}; a copy has 1 and 0. The text of copy 0 is the blob's id alone. So the pieces of a blob
 * sort next to each other, after its id.
 */
public sealed interface PieceId {
  /** Number of hex digits in the id of a blob. */
  int BLOB_DIGITS = 32;

  /** The form of a text; not all that have it are valid. */
  Pattern FORM = Pattern.compile("0[1-5][0-9a-f]{30}(?:[0-9a-f]{6})?");

  String blobId();

  int number();

  String text();

  /**
   * A whole blob. Copies on different nodes all have the number 0; further ones are for the other
   * drives of a node.
   */
  record Copy(String blobId, int number) implements PieceId {
    /** Limit of copies on one node. */
    public static final int MAX = Code.PARITY_MAX + 1;

    public Copy {
      if (number < 0 || number >= MAX) {
        throw new IllegalArgumentException("not the number of a copy");
      }
    }

    @Override
    public String text() {
      return number == 0 ? blobId : blobId + suffix(1, 0, number);
    }
  }

  /** A shard; the data shards have the first numbers. */
  record Shard(String blobId, Code code, int number) implements PieceId {
    public Shard {
      if (number < 0 || number >= code.width() || !isCodable(blobId)) {
        throw new IllegalArgumentException("not a shard");
      }
    }

    @Override
    public String text() {
      return blobId + suffix(code.data(), code.parity(), number);
    }
  }

  /** Parses a {@link #text}; throws IllegalArgumentException for anything else. */
  static PieceId parse(String text) {
    if (text.length() == BLOB_DIGITS) {
      return new Copy(text, 0);
    }
    if (!FORM.matcher(text).matches()) {
      throw new IllegalArgumentException("not the id of a piece");
    }
    var suffix = HexFormat.of().parseHex(text, BLOB_DIGITS, text.length());
    return suffix[0] == 1 && suffix[1] == 0 && suffix[2] != 0
        ? new Copy(blobOf(text), suffix[2])
        : new Shard(blobOf(text), new Code(suffix[0], suffix[1]), suffix[2]);
  }

  /** The id of the blob in the text of a piece. */
  static String blobOf(String text) {
    return text.substring(0, BLOB_DIGITS);
  }

  /**
   * Whether a blob is stored as shards wherever there is a code. Its first byte says so, which lets
   * repair know a blob's pieces without its row.
   */
  static boolean isCodable(String blobId) {
    return blobId.startsWith("03") || blobId.startsWith("02") || isSmall(blobId);
  }

  /** Whether a codable blob has one stripe without padding, whose shards share files. */
  static boolean isSmall(String blobId) {
    return blobId.startsWith("05");
  }

  /** Whether the two stand in for each other, and so must not share a drive. */
  default boolean isSiblingOf(PieceId other) {
    return blobId().equals(other.blobId())
        && number() != other.number()
        && switch (this) {
          case Copy _ -> other instanceof Copy;
          case Shard shard -> other instanceof Shard that && shard.code().equals(that.code());
        };
  }

  private static String suffix(int data, int parity, int number) {
    return HexFormat.of().formatHex(new byte[] {(byte) data, (byte) parity, (byte) number});
  }
}
