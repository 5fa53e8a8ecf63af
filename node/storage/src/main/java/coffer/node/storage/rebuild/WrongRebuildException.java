package coffer.node.storage.rebuild;

/** Thrown when what was computed from sound pieces is not what it should be. It is not stored. */
public final class WrongRebuildException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  WrongRebuildException(String message) {
    super(message);
  }
}
