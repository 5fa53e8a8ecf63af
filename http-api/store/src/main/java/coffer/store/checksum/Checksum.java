package coffer.store.checksum;

/**
 * A checksum of the S3 API.
 *
 * @param value base64; followed by {@code -N} for a composite checksum of N parts. A store may
 *     return it {@linkplain #isSealed sealed}
 */
public record Checksum(ChecksumAlgorithm algorithm, Type type, String value) {
  /** Whether the value covers the object's bytes or the checksums of its parts. */
  public enum Type {
    FULL_OBJECT,
    COMPOSITE
  }

  /** Begins a value that is sealed. Alone, it stands for a value that is not stored here. */
  public static final String SEALED = "*";

  /** Whether only the key of its object gives the value. Algorithm and type are always true. */
  public boolean isSealed() {
    return value.startsWith(SEALED);
  }

  /** A copy with another value. */
  public Checksum withValue(String changed) {
    return new Checksum(algorithm, type, changed);
  }

  /** The value for a client. Fails for a sealed one, which would pass for a false checksum. */
  public String shown() {
    if (isSealed()) {
      throw new IllegalStateException("a sealed checksum has not been opened");
    }
    return value;
  }
}
