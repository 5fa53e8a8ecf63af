package coffer.node.index.record;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The bucket in which a stream was encrypted, whose id is bound into its keys and segments. That is
 * the bucket of its extent, unless it was restored from a backup into another one: then the id (16
 * bytes) follows the cipher's header in the extent's row, which is authenticated. So a restore
 * opens no key, and also works where it could not, as with SSE-C.
 */
public final class StreamOrigin {
  /** Of one layer; DSSE-KMS has two. */
  private static final int HEADER_BYTES = 72;

  private static final int ID_BYTES = 16;

  private StreamOrigin() {}

  /**
   * The id of the bucket that the stream is bound to.
   *
   * @param holder id of the bucket that has the extent
   */
  public static String bucketId(Extent extent, String holder) {
    var stored = extent.streamHeader();
    return isNamed(stored)
        ? HexFormat.of().formatHex(stored, stored.length - ID_BYTES, stored.length)
        : holder;
  }

  /** The cipher's header alone. */
  public static byte[] header(Extent extent) {
    var stored = extent.streamHeader();
    return isNamed(stored) ? Arrays.copyOf(stored, stored.length - ID_BYTES) : stored;
  }

  /**
   * The {@link Extent#streamHeader} of an extent that is copied from one bucket to another.
   *
   * @param from id of the bucket that has the extent
   * @param to id of the bucket that gets it
   */
  public static byte[] moved(Extent extent, String from, String to) {
    var origin = bucketId(extent, from);
    var header = header(extent);
    return origin.equals(to)
        ? header
        : ByteBuffer.allocate(header.length + ID_BYTES)
            .put(header)
            .put(HexFormat.of().parseHex(origin))
            .array();
  }

  private static boolean isNamed(byte[] stored) {
    return stored.length % HEADER_BYTES == ID_BYTES;
  }
}
