package coffer.store.checksum;

import java.security.MessageDigest;
import java.util.Base64;

/**
 * The checksum of an object's first parts, to which further ones can be added at a constant cost.
 * Immutable.
 */
public final class ChecksumOfParts {
  private final ChecksumAlgorithm algorithm;
  private final Checksum.Type type;
  private final int count;

  /** The value of a CRC. */
  private final String crc;

  /** The state of any other algorithm. */
  private final RunningChecksum hash;

  private ChecksumOfParts(
      ChecksumAlgorithm algorithm,
      Checksum.Type type,
      int count,
      String crc,
      RunningChecksum hash) {
    this.algorithm = algorithm;
    this.type = type;
    this.count = count;
    this.crc = crc;
    this.hash = hash;
  }

  /**
   * Begins without parts.
   *
   * @param type {@code FULL_OBJECT} for several parts only with a CRC
   */
  public static ChecksumOfParts of(ChecksumAlgorithm algorithm, Checksum.Type type) {
    return new ChecksumOfParts(algorithm, type, 0, "", RunningChecksum.of(algorithm));
  }

  /**
   * Adds a part.
   *
   * @param value its own checksum, in base64
   */
  public ChecksumOfParts plus(String value, long partBytes) {
    if (type == Checksum.Type.FULL_OBJECT) {
      return combined(value, partBytes);
    }
    var raw = Base64.getDecoder().decode(value);
    var next = copyOfHash();
    next.update(raw, 0, raw.length);
    return algorithm.isCombinable()
        ? combined(next.finishBase64(), raw.length)
        : new ChecksumOfParts(algorithm, type, count + 1, crc, next);
  }

  private ChecksumOfParts combined(String value, long bytes) {
    var whole = count == 0 ? value : ChecksumMath.combine(algorithm, crc, value, bytes);
    return new ChecksumOfParts(algorithm, type, count + 1, whole, hash);
  }

  /** A CRC has no state here, since its values can be combined. */
  private RunningChecksum copyOfHash() {
    return switch (hash) {
      case RunningChecksum.Crc _, RunningChecksum.Crc64 _ -> RunningChecksum.of(algorithm);
      case RunningChecksum.XxHash64(var stream) -> new RunningChecksum.XxHash64(stream.copy());
      case RunningChecksum.XxHash128(var stream) -> new RunningChecksum.XxHash128(stream.copy());
      case RunningChecksum.Digest(var digest) -> new RunningChecksum.Digest(copy(digest));
    };
  }

  private static MessageDigest copy(MessageDigest digest) {
    try {
      return (MessageDigest) digest.clone();
    } catch (CloneNotSupportedException impossible) {
      throw new IllegalStateException("the JDK's digests can be cloned", impossible);
    }
  }

  /** The number of parts. */
  public int count() {
    return count;
  }

  /** Needs at least one part. */
  public Checksum checksum() {
    if (type == Checksum.Type.FULL_OBJECT) {
      return new Checksum(algorithm, type, crc);
    }
    return new Checksum(
        algorithm,
        type,
        (algorithm.isCombinable() ? crc : copyOfHash().finishBase64()) + "-" + count);
  }
}
