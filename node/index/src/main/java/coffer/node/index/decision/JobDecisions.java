package coffer.node.index.decision;

import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.KeyRingCodec;
import coffer.node.index.row.RowKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The decisions about the rows of batch jobs, which are opaque here. Pure functions. */
final class JobDecisions {
  /** A listing ends with the row that reaches this size. */
  private static final int LISTING_BYTES = 1 << 20;

  private JobDecisions() {}

  /** Applies all writes, or none. */
  static Decision<Boolean> write(IndexView view, List<Write> writes) {
    return KeyRingDecisions.write(view, writes, RowKeys::job);
  }

  /** As {@link coffer.store.job.JobRows#list}. */
  static List<Row> list(IndexView view, String prefix, String after, int limit) {
    var within = RowKeys.job(prefix);
    var next = RowKeys.join(RowKeys.job(after), new byte[1]);
    var rows = new ArrayList<Row>();
    try (var cursor = view.cursor(within)) {
      long bytes = 0;
      cursor.seek(Arrays.compareUnsigned(next, within) > 0 ? next : within);
      while (cursor.on(within)) {
        var row = KeyRingCodec.decode(cursor.key(), cursor.value());
        rows.add(row);
        bytes += row.value().length;
        if (rows.size() >= limit || bytes >= LISTING_BYTES) {
          break;
        }
        cursor.next();
      }
    }
    return rows;
  }
}
