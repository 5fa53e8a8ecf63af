package coffer.node.index.row;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The bytes of the parts of an upload in progress. Its row, kept by each replica for itself, is
 * under the bucket's id and the upload's extent group, so that the key of an extent shows whether
 * it is a part of such an upload. The value is the number of bytes (8 bytes).
 */
public final class CountedUpload {
  private static final int VERSION = 1;
  private static final byte[] PREFIX = {RowKeys.META, 8};
  private static final int GROUP_END = RowKeys.BUCKET_PREFIX_BYTES + RowKeys.ID_BYTES;

  private CountedUpload() {}

  /** The key prefix of all these rows. */
  public static byte[] prefix() {
    return PREFIX.clone();
  }

  /** The key of the row for the group of an extent, given its key or the group's key prefix. */
  public static byte[] key(byte[] extentKey) {
    return RowKeys.join(PREFIX, Arrays.copyOfRange(extentKey, 1, GROUP_END));
  }

  /** The key prefix of the parts of an upload; fails with {@link CorruptRowException}. */
  public static byte[] parts(byte[] uploadKey) {
    var name = RowKeys.uploadName(uploadKey);
    return RowKeys.extents(
        HexFormat.of().formatHex(uploadKey, 1, RowKeys.BUCKET_PREFIX_BYTES),
        RowKeys.uploadGroup(new String(name.key(), StandardCharsets.UTF_8), name.uploadId()));
  }

  /**
   * The bytes of a part; 0 for a value that is malformed.
   *
   * @param extent the value of its row
   */
  public static long partBytes(byte[] extent) {
    try {
      return ExtentCodec.plainLength(extent);
    } catch (CorruptRowException malformed) {
      return 0;
    }
  }

  /** Encodes the row's value; see the class comment for the format. */
  public static byte[] encode(long bytes) {
    return new RowWriter(VERSION, 9).long64(bytes).toBytes();
  }

  /** Fails with {@link CorruptRowException}. */
  public static long decode(byte[] row) {
    return new RowReader(row, VERSION).long64();
  }
}
