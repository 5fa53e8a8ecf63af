package coffer.store.checksum;

import java.util.Locale;
import java.util.Optional;

/** The checksum algorithms of the S3 API. XXHASH3 is the 64-bit variant. */
public enum ChecksumAlgorithm {
  CRC32,
  CRC32C,
  CRC64NVME,
  SHA1,
  SHA256,
  SHA512,
  MD5,
  XXHASH64,
  XXHASH3,
  XXHASH128;

  private final String wireName = name().toLowerCase(Locale.ROOT);
  private final String header = "x-amz-checksum-" + wireName;

  /** The header name, for example {@code x-amz-checksum-crc32}. */
  public String header() {
    return header;
  }

  /** The name in headers and messages, for example {@code crc32}. */
  public String wireName() {
    return wireName;
  }

  /**
   * Whether the checksum of an object can be computed from those of its parts, as is the case for
   * CRCs.
   */
  public boolean isCombinable() {
    return switch (this) {
      case CRC32, CRC32C, CRC64NVME -> true;
      case SHA1, SHA256, SHA512, MD5, XXHASH64, XXHASH3, XXHASH128 -> false;
    };
  }

  /** Finds an algorithm by its name in the API, for example {@code CRC32C}, ignoring case. */
  public static Optional<ChecksumAlgorithm> ofName(String name) {
    for (var algorithm : values()) {
      if (algorithm.name().equalsIgnoreCase(name)) {
        return Optional.of(algorithm);
      }
    }
    return Optional.empty();
  }
}
