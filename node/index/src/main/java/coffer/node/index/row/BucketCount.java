package coffer.node.index.row;

import coffer.store.bucket.Bucket;
import java.nio.ByteBuffer;

/**
 * The number of objects in a bucket, with older versions and delete markers, and the bytes that
 * clients stored in them.
 *
 * <p>Its row, kept by each replica for itself: index of the log entry that changed it last, objects
 * and bytes (8 bytes each). The row without a bucket's id stands for entries that changed none.
 */
public record BucketCount(long objects, long bytes) {
  private static final int VERSION = 1;
  private static final byte[] PREFIX = {RowKeys.META, 3};

  /** No objects. */
  public static final BucketCount NONE = new BucketCount(0, 0);

  /** The id of a bucket, as in the keys of its rows. */
  public record BucketId(long high, long low) {
    /** The id in the key of a row that belongs to a bucket. */
    public static BucketId in(byte[] rowKey) {
      return at(rowKey, 1);
    }

    /**
     * The id in the value of a bucket's own row; zeros where the value is malformed, so that the
     * bucket cannot be read either.
     */
    public static BucketId ofBucket(byte[] value) {
      return value.length < 1 + RowKeys.ID_BYTES ? new BucketId(0, 0) : at(value, 1);
    }

    /** The id of a bucket. */
    public static BucketId of(Bucket bucket) {
      return at(RowWriter.parseId(bucket.id()), 0);
    }

    private static BucketId at(byte[] bytes, int from) {
      var buffer = ByteBuffer.wrap(bytes);
      return new BucketId(buffer.getLong(from), buffer.getLong(from + Long.BYTES));
    }
  }

  /** A count as stored. */
  public record Stored(long index, BucketCount count) {}

  /** The key of the row without a bucket's id, and the prefix of all others. */
  public static byte[] prefix() {
    return PREFIX.clone();
  }

  /** The key of a bucket's row. */
  public static byte[] key(BucketId bucket) {
    return RowKeys.join(PREFIX, RowKeys.u64(bucket.high), RowKeys.u64(bucket.low));
  }

  /** The key of a bucket's row while not all objects are counted, which older releases ignore. */
  public static byte[] partialKey(BucketId bucket) {
    return RowKeys.join(Derivation.ofCounts(), RowKeys.u64(bucket.high), RowKeys.u64(bucket.low));
  }

  /** Whether the row with that key has a bucket's id. */
  public static boolean hasBucket(byte[] key) {
    return key.length == PREFIX.length + RowKeys.ID_BYTES;
  }

  /** The id in the key of such a row. */
  public static BucketId bucket(byte[] key) {
    return BucketId.at(key, PREFIX.length);
  }

  /** The sum of both. */
  public BucketCount plus(long moreObjects, long moreBytes) {
    return new BucketCount(objects + moreObjects, bytes + moreBytes);
  }

  /**
   * Encodes the row's value; see the class comment for the format.
   *
   * @param index of the log entry
   */
  public byte[] encode(long index) {
    return new RowWriter(VERSION, 25).long64(index).long64(objects).long64(bytes).toBytes();
  }

  /** Fails with {@link CorruptRowException}. */
  public static Stored decode(byte[] row) {
    var reader = new RowReader(row, VERSION);
    var index = reader.long64();
    var stored = new Stored(index, new BucketCount(reader.long64(), reader.long64()));
    reader.end();
    return stored;
  }
}
