package coffer.node.index.log;

/**
 * Thrown when a replicated log, or the state machine that it feeds, has lost or changed
 * acknowledged entries. Nothing is served from it then; the message names the damaged file or
 * folder for the operator.
 */
public final class DamagedLogException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public DamagedLogException(String message) {
    super(message + ". Acknowledged changes would be missing: restore the data folder from a copy");
  }
}
