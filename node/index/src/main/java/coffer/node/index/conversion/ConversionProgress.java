package coffer.node.index.conversion;

/**
 * How far a replica has converted the rows that earlier releases wrote in the clear.
 *
 * @param seen the number of rows that it has gone over
 * @param estimated the number of all rows when it began
 */
public record ConversionProgress(Stage stage, long seen, long estimated) {
  /** The state of the replica's files. */
  public enum Stage {
    /** Some rows may be in the clear. */
    ENCRYPTING,
    /** All rows are encrypted, but the node's files may still have their earlier form. */
    ERASING,
    /** No file has a value in the clear. */
    DONE
  }
}
