package coffer.node.index.row;

import coffer.kms.ring.KeyRing.Row;

/**
 * The codec of the rows of the KMS key ring and of batch jobs: the row's version and its opaque
 * value. The id is in the row's key.
 */
public final class KeyRingCodec {
  private static final int VERSION = 1;

  private KeyRingCodec() {}

  /** Encodes the row's value; see the class comment for the format. */
  public static byte[] encode(Row row) {
    return new RowWriter(VERSION, row.value().length + 16)
        .number(row.version())
        .bytes(row.value())
        .toBytes();
  }

  /** Decodes a row from its key and value; fails with {@link CorruptRowException}. */
  public static Row decode(byte[] key, byte[] value) {
    var reader = new RowReader(value, VERSION);
    var id = RowKeys.nameIn(key);
    var row = new Row(id, reader.number(), reader.bytes());
    reader.end();
    return row;
  }
}
