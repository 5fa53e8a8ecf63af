package coffer.node.index.log;

import coffer.node.runtime.DiskErrors;

/** The detection of a full disk among other failures, which only their text tells apart. */
public final class DiskFull {

  private DiskFull() {}

  public static boolean in(Throwable failure) {
    return DiskErrors.isFull(failure);
  }
}
