package coffer.store.checksum;

/**
 * A checksum of the S3 API.
 *
 * @param value base64; followed by {@code -N} for a composite checksum of N parts
 */
public record Checksum(ChecksumAlgorithm algorithm, Type type, String value) {
  /** Whether the value covers the object's bytes or the checksums of its parts. */
  public enum Type {
    FULL_OBJECT,
    COMPOSITE
  }
}
