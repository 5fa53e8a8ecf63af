package coffer.node.rekey;

/**
 * A line of the answer to a retirement or a rekey. Serialized as JSON.
 *
 * @param count of dependents; for {@link Kind#PROGRESS}, of those that were re-encrypted
 * @param bytes of their plaintext
 */
public record RekeyEvent(Kind event, String message, long count, long bytes) {
  /** What a line is about. A whole answer ends with one of the last two. */
  public enum Kind {
    STEP,
    PROGRESS,
    /** Data that Coffer can re-encrypt. */
    DEPENDENT,
    /** Something that prevents the completion, and that Coffer could not remove. */
    OBSTACLE,
    /** A secret that only people can replace. It does not prevent the completion. */
    MANUAL,
    COMPLETE,
    INCOMPLETE;

    public RekeyEvent of(String message) {
      return new RekeyEvent(this, message, this == OBSTACLE ? 1 : 0, 0);
    }
  }
}
