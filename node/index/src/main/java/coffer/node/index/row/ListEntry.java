package coffer.node.index.row;

import coffer.node.peer.placement.Partitions;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;

/**
 * What a group's rows say of one blob, in the list that each replica derives for itself.
 *
 * <p>Its row: {@code 00 06 | u16 partition | blob id}; stored length, the optional key of the
 * extent's row, flag whether it has a garbage row.
 *
 * @param storedBytes 0 for garbage whose extent the list has never seen
 * @param extent the key of the row that refers to the blob
 * @param garbageRow which a restore leaves in place when it refers to the blob again
 */
public record ListEntry(long storedBytes, Optional<byte[]> extent, boolean garbageRow) {
  private static final int VERSION = 1;
  private static final byte[] PREFIX = {RowKeys.META, 6};
  private static final int ID_AT = PREFIX.length + Short.BYTES;

  /** A blob that no row names; it has no entry. */
  public static final ListEntry NONE = new ListEntry(0, Optional.empty(), false);

  /** The key prefix of all entries. */
  public static byte[] prefix() {
    return PREFIX.clone();
  }

  /** The key prefix of a partition's entries. */
  public static byte[] prefix(int partition) {
    return ByteBuffer.allocate(ID_AT).put(PREFIX).putShort((short) partition).array();
  }

  public static byte[] key(String blobId) {
    return key(Partitions.of(blobId), blobId);
  }

  /** Where an id sorts within a partition, also one that is not its own. */
  public static byte[] key(int partition, String blobId) {
    return RowKeys.join(prefix(partition), RowWriter.parseId(blobId));
  }

  /** The id in an entry's key; fails with {@link CorruptRowException}. */
  public static String blobId(byte[] key) {
    if (key.length != ID_AT + RowKeys.ID_BYTES) {
      throw new CorruptRowException("a listed blob without an id");
    }
    return HexFormat.of().formatHex(key, ID_AT, key.length);
  }

  /** Whether any row names the blob. */
  public boolean listed() {
    return extent.isPresent() || garbageRow;
  }

  /** Whether an object or an upload needs the blob. */
  public boolean live() {
    return extent.isPresent();
  }

  public ListEntry withExtent(byte[] rowKey, long length) {
    return new ListEntry(length, Optional.of(rowKey), garbageRow);
  }

  public ListEntry withoutExtent() {
    return new ListEntry(storedBytes, Optional.empty(), garbageRow);
  }

  public ListEntry withGarbageRow(boolean present) {
    return new ListEntry(storedBytes, extent, present);
  }

  /** Encodes the row's value; see the class comment for the format. */
  public byte[] encode() {
    var writer = new RowWriter(VERSION, 56).number(storedBytes);
    return writer.optional(extent, writer::bytes).flag(garbageRow).toBytes();
  }

  /** Fails with {@link CorruptRowException}. */
  public static ListEntry decode(byte[] row) {
    var reader = new RowReader(row, VERSION);
    var entry = new ListEntry(reader.number(), reader.optional(reader::bytes), reader.flag());
    reader.end();
    return entry;
  }
}
