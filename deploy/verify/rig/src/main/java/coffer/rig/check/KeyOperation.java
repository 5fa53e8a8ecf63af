package coffer.rig.check;

/**
 * The part of an operation that concerns one key: at some moment from {@code invoked} to {@code
 * returned}, the guard held and the change took effect.
 *
 * @param id of the operation
 * @param optional whether it may take effect at any moment after {@code invoked}, or never
 */
public record KeyOperation(
    long id, long invoked, long returned, boolean optional, Precondition guard, Effect change) {
  public KeyOperation {
    if (returned < invoked) {
      throw new IllegalArgumentException("operation " + id + " returned before it was invoked");
    }
  }

  /** Creates an operation with a known outcome. */
  public static KeyOperation completed(
      long id, long invoked, long returned, Precondition guard, Effect change) {
    return new KeyOperation(id, invoked, returned, false, guard, change);
  }

  /** Creates an operation with an unknown outcome. */
  public static KeyOperation pending(long id, long invoked, Precondition guard, Effect change) {
    return new KeyOperation(id, invoked, Long.MAX_VALUE, true, guard, change);
  }
}
