package coffer.node.index.row;

/**
 * Thrown for a stored row that this version cannot read: damaged, or written by a later version.
 */
public sealed class CorruptRowException extends RuntimeException permits ForgedRowException {
  private static final long serialVersionUID = 1L;

  /**
   * @param message the cause, without the row's bytes
   */
  public CorruptRowException(String message) {
    super(message);
  }
}
