package coffer.node.start;

import java.util.function.BooleanSupplier;

/**
 * What a node asks of whoever runs it.
 *
 * @param restart called, on any thread, when the node must be closed and started again
 * @param displaced called when the node must end without being closed; see {@link FolderWatch}
 * @param stopRequested ends the waits of a start, which would hold up the stop
 * @param waitsForDisk whether a member waits for a disk that takes no writes, instead of failing
 */
record Supervision(
    Runnable restart, Runnable displaced, BooleanSupplier stopRequested, boolean waitsForDisk) {
  /** For a node that a program starts and closes itself. */
  static Supervision byCaller(Runnable restart) {
    return new Supervision(restart, () -> {}, () -> false, false);
  }
}
