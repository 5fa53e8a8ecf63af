package coffer.node.census;

import coffer.node.index.GroupRows;

/**
 * The look at a group's rows that goes with each count. It takes in all of a small store, whose
 * damage is then known along with its blobs; a large one is left to the scrub. For one thread.
 */
final class RowWatch {
  private static final int STEPS_MAX = 16;
  private static final long BYTES_MAX = 2 << 20;

  private final GroupRows.Audit audit;
  private byte[] from = {};

  RowWatch(GroupRows rows) {
    audit = rows.audit();
  }

  /** Goes on where the last look ended. Blocks. */
  void look() {
    long bytes = 0;
    for (int step = 0; step < STEPS_MAX && bytes < BYTES_MAX; step++) {
      var audited = audit.next(from);
      bytes += audited.bytes();
      from = audited.next().orElse(new byte[0]);
      if (from.length == 0) {
        return;
      }
    }
  }
}
