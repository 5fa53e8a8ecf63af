package coffer.node.index.checkpoint;

/**
 * The progress of a replica that takes its rows from another node.
 *
 * @param source the id of that node
 * @param receivedBytes of the checkpoint's files, with those from earlier attempts
 * @param totalBytes of the checkpoint's files; 0 where entries alone are fetched
 */
public record Installation(
    String group, String source, Step step, long receivedBytes, long totalBytes) {

  /** The steps, in their order. */
  public enum Step {
    /** The files of a checkpoint arrive. */
    FILES,
    /** Their rows are verified, before they replace those here. */
    VERIFYING,
    /** The entries that were written since the checkpoint arrive. */
    ENTRIES
  }
}
