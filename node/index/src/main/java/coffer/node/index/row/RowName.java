package coffer.node.index.row;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The readable form of a row's key, for log lines, the audit log and messages.
 *
 * @param kind for example {@code object}
 * @param bucketId 32 hex digits; empty for rows that belong to no bucket
 * @param name of the object, bucket, key ring row or member; in hex where it is no text. At most
 *     1,024 characters
 */
public record RowName(String kind, String bucketId, String name) {
  private static final int NAME_MAX = 1024;
  private static final String[] KINDS = {
    "position",
    "bucket",
    "object",
    "extent",
    "upload",
    "garbage",
    "garbage run",
    "rename token",
    "completed upload",
    "expiry",
    "key ring",
    "member",
    "founder",
    "calls",
    "version",
    "null version",
    "proof",
    "outbox",
    "job"
  };

  /** Parses a row's key, which may be any bytes. */
  public static RowName of(byte[] key) {
    int code = key.length == 0 ? -1 : key[0];
    var kind = code < 0 || code >= KINDS.length ? "unknown" : KINDS[code];
    boolean ofBucket =
        switch (kind) {
          case "object",
              "extent",
              "upload",
              "rename token",
              "completed upload",
              "version",
              "null version" ->
              key.length >= RowKeys.BUCKET_PREFIX_BYTES;
          default -> false;
        };
    var bucket = ofBucket ? HexFormat.of().formatHex(key, 1, RowKeys.BUCKET_PREFIX_BYTES) : "";
    int from = ofBucket ? RowKeys.BUCKET_PREFIX_BYTES : Math.min(1, key.length);
    return new RowName(kind, bucket, name(kind, Arrays.copyOfRange(key, from, key.length)));
  }

  private static String name(String kind, byte[] name) {
    var text =
        switch (kind) {
          case "bucket",
              "object",
              "null version",
              "rename token",
              "key ring",
              "member",
              "job",
              "founder" ->
              new String(name, StandardCharsets.UTF_8);
          case "upload", "completed upload", "version" -> beforeZeros(name);
          default -> HexFormat.of().formatHex(name);
        };
    return text.length() <= NAME_MAX ? text : text.substring(0, NAME_MAX);
  }

  /** The object key, up to its terminator of two zero bytes. */
  private static String beforeZeros(byte[] name) {
    int end = 0;
    while (end + 1 < name.length && (name[end] != 0 || name[end + 1] != 0)) {
      end++;
    }
    return new String(name, 0, end, StandardCharsets.UTF_8);
  }

  @Override
  public String toString() {
    return kind + " " + name + (bucketId.isEmpty() ? "" : " in bucket " + bucketId);
  }
}
