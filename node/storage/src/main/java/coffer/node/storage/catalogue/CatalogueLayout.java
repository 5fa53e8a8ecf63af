package coffer.node.storage.catalogue;

import coffer.node.peer.partition.Digest;
import coffer.node.storage.BlobId;
import coffer.node.storage.file.FolderStamp;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The format of the catalogue's rows. Numbers are big-endian, and each value begins with its
 * version (u8, 1).
 *
 * <pre>
 * 1                                  stage (u8: 0 rows, 1 shelves, 2 complete) | last id (0 or 16)
 * 2 | partition (u16)                blobs (u64) | XOR of ids (16) | bytes (u64)
 * 3 | shelf (u16)                    inode (u64) | time of change in ns (u64)
 * 4 | table (u64)                    weight written (u64) | weight live (u64)
 * 5 | shelf (u16) | blob id (16)     chunks (u32) | bytes (u64); not for packed blobs
 * 6 | partition (u16) | blob id (16) chunks (u32) | bytes (u64)
 * </pre>
 *
 * In the keys of entries, a piece has its {@link BlobId#name} as its id.
 */
final class CatalogueLayout {
  static final byte PROGRESS = 1;
  static final byte SUM = 2;
  static final byte STAMP = 3;
  static final byte TABLE = 4;
  static final byte SHELVED = 5;
  static final byte ENTRY = 6;

  private static final byte VERSION = 1;
  private static final int PREFIX_BYTES = 1 + Short.BYTES;

  private CatalogueLayout() {}

  static byte[] key(int kind) {
    return new byte[] {(byte) kind};
  }

  static byte[] key(byte kind, int number) {
    return ByteBuffer.allocate(PREFIX_BYTES).put(kind).putShort((short) number).array();
  }

  static int numberOf(byte[] key) {
    return ByteBuffer.wrap(key).getShort(1);
  }

  static byte[] entryKey(int partition, BlobId blob) {
    return key(ENTRY, partition, blob);
  }

  static byte[] shelvedKey(BlobId blob) {
    return key(SHELVED, Shelf.of(blob).number(), blob);
  }

  private static byte[] key(byte kind, int number, BlobId blob) {
    return ByteBuffer.allocate(PREFIX_BYTES + blob.name().length)
        .put(key(kind, number))
        .put(blob.name())
        .array();
  }

  static byte[] tableKey(long table) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(TABLE).putLong(table).array();
  }

  /** The least key that is greater than this one. */
  static byte[] after(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  static byte[] value(Entry entry) {
    return writing(Integer.BYTES + Long.BYTES)
        .putInt(entry.chunks())
        .putLong(entry.storedBytes())
        .array();
  }

  static Entry entry(byte[] key, byte[] value) {
    var in = reading(value);
    var blob = BlobId.of(Arrays.copyOfRange(key, PREFIX_BYTES, key.length));
    return new Entry(blob, in.getInt(), in.getLong());
  }

  static byte[] value(Sum sum) {
    var digest = sum.digest();
    return longs(digest.count(), digest.high(), digest.low(), sum.storedBytes());
  }

  static Sum sum(byte[] value) {
    var in = reading(value);
    return new Sum(new Digest(in.getLong(), in.getLong(), in.getLong()), in.getLong());
  }

  static byte[] value(FolderStamp stamp) {
    return longs(stamp.inode(), stamp.changedNanos());
  }

  static byte[] value(TableUsage usage) {
    return longs(usage.written(), usage.live());
  }

  static TableUsage usage(byte[] key, byte[] value) {
    var in = reading(value);
    return new TableUsage(ByteBuffer.wrap(key).getLong(1), in.getLong(), in.getLong());
  }

  static byte[] value(BuildStage stage) {
    return switch (stage) {
      case BuildStage.Rows(var after) -> {
        var id = after.map(BlobId::bytes).orElse(new byte[0]);
        yield writing(1 + id.length).put((byte) 0).put(id).array();
      }
      case BuildStage.Shelves() -> writing(1).put((byte) 1).array();
      case BuildStage.Complete() -> writing(1).put((byte) 2).array();
    };
  }

  static BuildStage stage(byte[] value) {
    var in = reading(value);
    return switch (in.get()) {
      case 0 ->
          in.hasRemaining()
              ? BuildStage.after(BlobId.of(Arrays.copyOfRange(value, in.position(), value.length)))
              : BuildStage.FIRST;
      case 1 -> new BuildStage.Shelves();
      case 2 -> new BuildStage.Complete();
      default -> throw new IllegalStateException("unknown stage of the catalogue");
    };
  }

  private static byte[] longs(long... numbers) {
    var value = writing(numbers.length * Long.BYTES);
    value.asLongBuffer().put(numbers);
    return value.array();
  }

  private static ByteBuffer writing(int bytes) {
    return ByteBuffer.allocate(1 + bytes).put(VERSION);
  }

  private static ByteBuffer reading(byte[] value) {
    var in = ByteBuffer.wrap(value);
    if (in.get() != VERSION) {
      throw new IllegalStateException("unknown version of a row of the catalogue");
    }
    return in;
  }
}
