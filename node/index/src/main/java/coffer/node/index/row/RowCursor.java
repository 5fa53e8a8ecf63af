package coffer.node.index.row;

/**
 * A cursor over rows in the unsigned byte order of their keys. It has no initial position: seek
 * first.
 */
public interface RowCursor extends AutoCloseable {

  /** Moves to the first row whose key is not less than {@code key}. */
  void seek(byte[] key);

  /** Whether the cursor is at a row. */
  boolean valid();

  /** Whether the cursor is at a row whose key starts with {@code prefix}. */
  default boolean on(byte[] prefix) {
    return valid() && RowKeys.startsWith(key(), prefix);
  }

  /** The row's key; only while {@link #valid}. Do not modify. */
  byte[] key();

  /** The row's value, copied or read on demand; only while {@link #valid}. Do not modify. */
  byte[] value();

  /**
   * Verifies that the value was written under its key, for callers that use only the key; fails
   * with {@link ForgedRowException}.
   */
  default void verify() {
    value();
  }

  void next();

  @Override
  void close();
}
