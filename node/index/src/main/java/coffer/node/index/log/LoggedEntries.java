package coffer.node.index.log;

import java.io.IOException;

/** Reads committed entries back from the files of a log. */
@FunctionalInterface
public interface LoggedEntries {
  /** For a state machine without a log. */
  LoggedEntries NONE =
      (after, last, _) -> {
        if (last > after) {
          throw new IOException("there is no log");
        }
      };

  /** Receives entries in log order. */
  @FunctionalInterface
  interface Visitor {
    /** The entry is empty if it has nothing for the state machine. */
    void entry(LogPosition at, byte[] entry) throws IOException;
  }

  /**
   * Visits the entries that follow one index, up to and including another. Blocks.
   *
   * @throws IOException if one of them is damaged or missing
   */
  void forEach(long after, long last, Visitor visitor) throws IOException;
}
