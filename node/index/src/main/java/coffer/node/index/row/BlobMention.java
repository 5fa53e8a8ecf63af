package coffer.node.index.row;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/** What an extent's or a garbage row says of a blob. */
public sealed interface BlobMention {
  String blobId();

  /** The blob's entry with this in it. */
  ListEntry addedTo(ListEntry entry);

  /** Whether the blob's entry has this in it. */
  boolean isIn(ListEntry entry);

  /** An object or an upload consists of the blob. */
  record Live(String blobId, long storedBytes, byte[] rowKey) implements BlobMention {
    @Override
    public ListEntry addedTo(ListEntry entry) {
      return entry.withExtent(rowKey, storedBytes);
    }

    @Override
    public boolean isIn(ListEntry entry) {
      return entry.live();
    }
  }

  /** The blob waits for its deletion. */
  record Dropped(String blobId) implements BlobMention {
    @Override
    public ListEntry addedTo(ListEntry entry) {
      return entry.withGarbageRow(true);
    }

    @Override
    public boolean isIn(ListEntry entry) {
      return entry.garbageRow();
    }
  }

  /** Empty for an inline extent and for other rows; fails with {@link CorruptRowException}. */
  static Optional<BlobMention> in(byte[] key, byte[] value) {
    return key[0] == RowKeys.EXTENT
        ? ExtentCodec.blobOf(value).map(blob -> new Live(blob.blobId(), blob.storedLength(), key))
        : garbage(key).map(Dropped::new);
  }

  /** The id in the key of a garbage row by id; empty for any other key. */
  static Optional<String> garbage(byte[] key) {
    return key[0] == RowKeys.GARBAGE_BLOB && key.length == 1 + RowKeys.ID_BYTES
        ? Optional.of(HexFormat.of().formatHex(key, 1, key.length))
        : Optional.empty();
  }

  /**
   * The first key of a walk over all rows that mention blobs. Extents come first, so a walk misses
   * no blob that becomes garbage meanwhile.
   */
  static byte[] first() {
    return RowKeys.kind(RowKeys.EXTENT);
  }

  /** The end of the kind of rows that such a walk is in. */
  static byte[] endOfKind(byte[] key) {
    return RowKeys.prefixEnd(Arrays.copyOf(key, 1));
  }

  /** Where the walk goes on after that kind; empty at its end. */
  static Optional<byte[]> afterKind(byte[] key) {
    return key[0] == RowKeys.EXTENT
        ? Optional.of(RowKeys.kind(RowKeys.GARBAGE_BLOB))
        : Optional.empty();
  }
}
