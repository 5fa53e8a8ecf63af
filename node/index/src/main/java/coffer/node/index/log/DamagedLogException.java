package coffer.node.index.log;

/**
 * Thrown when a replicated log, or the state machine that it feeds, has lost or changed
 * acknowledged entries. Nothing is served from it then; the message names the damaged file or
 * folder for the operator.
 */
public final class DamagedLogException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String damage;

  public DamagedLogException(String message) {
    super(
        message
            + ". Acknowledged changes may be missing: restore a backup, or run coffer recover to"
            + " see what can be saved");
    damage = message;
  }

  /** What is damaged, without the advice. */
  public String damage() {
    return damage;
  }
}
