package coffer.http.s3.form;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import java.util.Map;

/**
 * The size that a policy allows for the file.
 *
 * @param min in bytes
 * @param max in bytes, inclusive
 */
record SizeRange(long min, long max) {
  static final SizeRange ANY = new SizeRange(0, Long.MAX_VALUE);

  /** Returns the sizes that both ranges allow; may be none. */
  SizeRange and(SizeRange other) {
    long larger = Math.max(min, other.min);
    long smaller = Math.min(max, other.max);
    return new SizeRange(larger, smaller);
  }

  /** Checks the bytes received so far; fails with EntityTooLarge. */
  void requireNotAbove(long bytes) {
    if (bytes > max) {
      throw refused(S3Error.EntityTooLarge, bytes, "MaxSizeAllowed", max);
    }
  }

  /** Checks the size of the complete file; fails with EntityTooSmall or EntityTooLarge. */
  void require(long bytes) {
    requireNotAbove(bytes);
    if (bytes < min) {
      throw refused(S3Error.EntityTooSmall, bytes, "MinSizeAllowed", min);
    }
  }

  private static S3Exception refused(S3Error error, long bytes, String name, long limit) {
    return new S3Exception(
        error,
        error.message(),
        Map.of("ProposedSize", Long.toString(bytes), name, Long.toString(limit)));
  }
}
