package coffer.node.index.log;

/** The detection of a full disk among other failures, which only their text tells apart. */
public final class DiskFull {
  /** The text of ENOSPC in the C library, and so in the JDK and RocksDB. */
  private static final String TEXT = "No space left on device";

  private DiskFull() {}

  public static boolean in(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (String.valueOf(cause.getMessage()).contains(TEXT)) {
        return true;
      }
    }
    return false;
  }
}
