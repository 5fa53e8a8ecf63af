package coffer.lab.report;

/**
 * A change that S3 has executed, but whose answer did not reach the program.
 *
 * @param refusal the status and error that its retry got; empty if no retry was refused
 * @param next what the program did next, in words that follow "the program"
 */
public record LostAnswer(
    String operation, String bucket, String key, String refusal, String next, Applied applied) {

  /** How often the change has taken effect. */
  public enum Applied {
    ONCE,
    TWICE,
    /** The requests do not show whether the program repeated the change or made its next one. */
    UNCLEAR
  }

  /** Returns all of it in a sentence. */
  public String text() {
    return "%s %s: executed, answer lost%s; the program %s"
        .formatted(
            operation,
            key.isEmpty() ? bucket : bucket + "/" + key,
            refusal.isEmpty() ? "" : ", retry refused (" + refusal + ")",
            next);
  }
}
