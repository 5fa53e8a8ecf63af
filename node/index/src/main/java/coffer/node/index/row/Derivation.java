package coffer.node.index.row;

import java.util.Optional;

/**
 * How far a replica has derived something from its rows. It is written with every log entry, so
 * that it falls behind when a release that does not know it changes the rows.
 *
 * <p>Its row: the index (8 bytes), the optional key.
 *
 * @param index of the last log entry that was considered
 * @param resumeAt the key at which the walk over the rows goes on; empty when it has ended
 */
public record Derivation(long index, Optional<byte[]> resumeAt) {
  private static final int VERSION = 1;

  /** The key of the row for the list of blobs; all other rows of the list follow it. */
  public static byte[] ofList() {
    return new byte[] {RowKeys.META, 4};
  }

  /** The key of the row for counts of buckets that are not complete yet; these follow it. */
  public static byte[] ofCounts() {
    return new byte[] {RowKeys.META, 7};
  }

  /** Encodes the row's value; see the class comment for the format. */
  public byte[] encode() {
    var writer = new RowWriter(VERSION, 16).long64(index);
    return writer.optional(resumeAt, writer::bytes).toBytes();
  }

  /** Fails with {@link CorruptRowException}. */
  public static Derivation decode(byte[] row) {
    var reader = new RowReader(row, VERSION);
    var derivation = new Derivation(reader.long64(), reader.optional(reader::bytes));
    reader.end();
    return derivation;
  }
}
