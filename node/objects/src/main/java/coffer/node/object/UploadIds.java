package coffer.node.object;

import static java.nio.charset.StandardCharsets.UTF_8;

import coffer.store.bucket.Bucket;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/**
 * The IDs of multipart uploads. They start with the time, since the uploads of one key are listed
 * by ID, and S3 lists the oldest first. They end with a checksum, which tells an upload that has
 * ended from a mistaken ID or key without a row in the index. The checksum grants nothing.
 */
@NullMarked
final class UploadIds {
  private static final int CHECKSUM_DIGITS = 8;
  private static final int TIME_DIGITS = 16;

  private UploadIds() {}

  /** Returns a new ID, which is as long as {@code random}. */
  static String of(Bucket bucket, String key, Instant initiated, String random) {
    long micros = ChronoUnit.MICROS.between(Instant.EPOCH, initiated);
    var start =
        HexFormat.of().toHexDigits(micros) + random.substring(TIME_DIGITS + CHECKSUM_DIGITS);
    return withChecksum(bucket, key, start);
  }

  /** Whether the ID was issued for the key. False for the IDs of releases before 0.4.0. */
  static boolean wasIssued(Bucket bucket, String key, String id) {
    int end = id.length() - CHECKSUM_DIGITS;
    return end > 0 && id.equals(withChecksum(bucket, key, id.substring(0, end)));
  }

  private static String withChecksum(Bucket bucket, String key, String start) {
    var checksum = new CRC32C();
    checksum.update((bucket.id() + start + key).getBytes(UTF_8));
    return start + HexFormat.of().toHexDigits((int) checksum.getValue());
  }
}
