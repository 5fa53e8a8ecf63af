package coffer.node.index.group;

import coffer.node.index.call.CallId;
import coffer.node.index.call.IndexCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.RowReader;
import coffer.node.index.row.RowWriter;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A cache of recent writes and their answers, so that a retry is answered but not applied again. A
 * new leader loads it from the group's rows, and adds its own writes. For one thread.
 *
 * <p>Rows: number of calls, then for each its id (16 bytes) and its answer as {@link IndexCodec}
 * encodes it. The row is written by the same entry as the changes, atomically.
 */
final class RecentCalls {
  /** More than a group carries out in the ten seconds for which a call is retried. */
  static final int IDS_MAX = 1 << 18;

  static final long BYTES_MAX = 64L << 20;
  private static final int OVERHEAD_BYTES = 128;
  private static final int VERSION = 1;
  private static final long NO_TERM = -1;

  private final LinkedHashMap<CallId, byte[]> answers = new LinkedHashMap<>();
  private long bytes;
  private long term = NO_TERM;

  /**
   * Whether it includes all calls that were carried out before this replica led in {@code term}.
   */
  boolean known(long leading) {
    return term == leading;
  }

  /**
   * Clears the cache after an entry with an unknown outcome; the rows show whether it was applied.
   */
  void forget() {
    term = NO_TERM;
    answers.clear();
    bytes = 0;
  }

  /** Loads the rows, which must include every acknowledged entry. */
  void load(IndexView view, long leading) {
    forget();
    var prefix = RowKeys.kind(RowKeys.CALLS);
    try (var cursor = view.cursor(prefix)) {
      for (cursor.seek(prefix); cursor.on(prefix); cursor.next()) {
        decode(cursor.value()).forEach(this::add);
      }
    }
    term = leading;
  }

  Optional<byte[]> answer(CallId id) {
    return Optional.ofNullable(answers.get(id));
  }

  void add(CallId id, byte[] answer) {
    var before = answers.put(id, answer);
    bytes += answer.length + OVERHEAD_BYTES;
    if (before != null) {
      bytes -= before.length + OVERHEAD_BYTES;
    }
    var oldest = answers.entrySet().iterator();
    while ((answers.size() > IDS_MAX || bytes > BYTES_MAX) && oldest.hasNext()) {
      bytes -= oldest.next().getValue().length + OVERHEAD_BYTES;
      oldest.remove();
    }
  }

  int size() {
    return answers.size();
  }

  /** An upper bound of the call's size in a row. */
  static int rowBytes(byte[] answer) {
    return CallId.BYTES + 5 + answer.length;
  }

  static byte[] encode(Map<CallId, byte[]> calls) {
    var writer = new RowWriter(VERSION, 64 * (calls.size() + 1)).number(calls.size());
    calls.forEach((id, answer) -> writer.raw(id.bytes()).bytes(answer));
    return writer.toBytes();
  }

  static Map<CallId, byte[]> decode(byte[] row) {
    var reader = new RowReader(row, VERSION);
    var calls = new LinkedHashMap<CallId, byte[]>();
    for (var left = reader.count(); left > 0; left--) {
      calls.put(CallId.of(reader.raw(CallId.BYTES)), reader.bytes());
    }
    reader.end();
    return calls;
  }

  /**
   * Deletes up to {@code limit} rows dated before {@code oldest}, or after {@code newest} by
   * another node's clock.
   *
   * @param from no row is dated before it
   */
  static RowChanges expired(
      IndexView view, Instant from, Instant oldest, Instant newest, int limit) {
    var changes = new RowChanges();
    var prefix = RowKeys.kind(RowKeys.CALLS);
    try (var cursor = view.cursor(prefix)) {
      cursor.seek(RowKeys.calls(from, new byte[0]));
      for (var left = limit; left > 0 && cursor.on(prefix); left--) {
        var key = cursor.key();
        long dated = ByteBuffer.wrap(key).getLong(1);
        if (dated < oldest.toEpochMilli() || dated > newest.toEpochMilli()) {
          changes.delete(Arrays.copyOf(key, key.length));
          cursor.next();
        } else {
          cursor.seek(RowKeys.calls(newest.plusMillis(1), new byte[CallId.BYTES]));
        }
      }
    }
    return changes;
  }
}
