package coffer.node.index.row;

/**
 * Thrown for a row whose value was not written under its key by this cluster: it was changed,
 * swapped, copied, or written without the root key.
 */
public final class ForgedRowException extends CorruptRowException {
  private static final long serialVersionUID = 1L;

  private final byte[] key;

  private ForgedRowException(String message, byte[] key) {
    super(message);
    this.key = key.clone();
  }

  /** The key of the row; empty for a log entry. */
  public byte[] key() {
    return key.clone();
  }

  /** Whether the row is an object's: its own, a version's or an extent's. */
  public boolean ofObject() {
    return key.length > 0 && RowKeys.ofObject(key[0]);
  }

  /** A value whose code does not match its key. */
  static ForgedRowException changed(byte[] key) {
    return new ForgedRowException("authentication failed: " + withoutObjectName(key), key);
  }

  /** A value without a code, where all must have one. */
  public static ForgedRowException unbound(byte[] key) {
    return new ForgedRowException("no authentication code: " + withoutObjectName(key), key);
  }

  /** A log entry whose proof does not match the entry before. */
  public static ForgedRowException entry() {
    return new ForgedRowException("a log entry that this node did not write", new byte[0]);
  }

  /** The message can become a worker's last error, which the policy for monitoring shows. */
  private static String withoutObjectName(byte[] key) {
    var row = RowName.of(key);
    return row.bucketId().isEmpty() ? row.toString() : row.kind() + " in bucket " + row.bucketId();
  }
}
