package coffer.iam.directory;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.kms.ring.DecodedRows;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import coffer.kms.ring.RowCodec;
import coffer.kms.ring.Stored;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The rows of one kind of record in the key ring, with the writes that change them.
 *
 * @param <T> the record
 */
public final class IamTable<T> {
  /** The version of records that are not in the key ring and cannot be changed. */
  static final long FIXED = -1;

  private final KeyRing ring;
  private final RowCodec<T> codec;
  private final DecodedRows<T> decoded;
  private final Function<T, String> rowId;

  IamTable(KeyRing ring, Class<T> type, Function<T, String> rowId) {
    this.ring = ring;
    this.codec = new RowCodec<>(type);
    this.decoded = new DecodedRows<>(codec);
    this.rowId = rowId;
  }

  Optional<Stored<T>> find(String id) {
    return ring.read(id).map(decoded::of);
  }

  List<Stored<T>> scan(String prefix) {
    return decoded.ofAll(ring.scan(prefix));
  }

  /** The records of some rows, each decoded when it is needed. */
  Stream<Stored<T>> of(Stream<Row> rows) {
    return rows.map(decoded::of);
  }

  /** The write that creates a row, which must not exist yet. */
  public Write creation(T record) {
    return new Write(rowId.apply(record), 0, codec.encode(record));
  }

  /**
   * The write that changes a row. Also used without a change, to let another operation on the row
   * fail that took place meanwhile, such as the deletion of a policy that is being attached.
   *
   * @throws IamException UnmodifiableEntity for a user of the configuration file
   */
  public Write change(Stored<T> was, T now) {
    return new Write(was.rowId(), requireChangeable(was), codec.encode(now));
  }

  /**
   * @throws IamException UnmodifiableEntity for a user of the configuration file
   */
  public Write removal(Stored<T> row) {
    return new Write(row.rowId(), requireChangeable(row), null);
  }

  private static long requireChangeable(Stored<?> row) {
    if (row.version() == FIXED) {
      throw new IamException(
          Code.UnmodifiableEntity,
          row.rowId()
              + " is defined in the configuration file of the node or by AWS, and cannot be changed"
              + " through the API.");
    }
    return row.version();
  }
}
