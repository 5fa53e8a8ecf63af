package coffer.node.index.outbox;

import coffer.node.index.row.EventCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.OutboxRow;
import coffer.store.event.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The reads of outboxes. Pure functions. */
final class OutboxReads {
  private OutboxReads() {}

  /** An entry with the length of its row. */
  record Stored(Entry entry, int bytes) {
    static Stored of(long sequence, byte[] row) {
      return new Stored(new Entry(sequence, EventCodec.decode(row)), row.length);
    }
  }

  static Optional<OutboxRow> row(IndexView view, String outbox) {
    return view.get(OutboxRow.key(outbox)).map(row -> OutboxRow.decode(outbox, row));
  }

  static List<OutboxRow> rows(IndexView view) {
    var rows = new ArrayList<OutboxRow>();
    var prefix = OutboxRow.key("");
    try (var cursor = view.cursor()) {
      for (cursor.seek(prefix); cursor.on(prefix); cursor.next()) {
        rows.add(OutboxRow.decode(OutboxRow.nameIn(cursor.key()), cursor.value()));
      }
    }
    return rows;
  }

  static List<Entry> entries(IndexView view, String outbox, long after, int limit) {
    var entries = new ArrayList<Entry>();
    long head = row(view, outbox).map(OutboxRow::head).orElse(0L);
    if (head > 0 && limit > 0) {
      visit(
          view,
          outbox,
          Math.max(head, after + 1),
          stored -> entries.add(stored.entry()) && entries.size() < limit);
    }
    return entries;
  }

  /** Visits the entries from a sequence on, for as long as the visitor returns true. */
  static void visit(IndexView view, String outbox, long from, Predicate<Stored> visitor) {
    var fence = OutboxRow.fence(outbox);
    try (var cursor = view.cursor()) {
      cursor.seek(OutboxRow.entry(outbox, from));
      while (cursor.valid()
          && Arrays.compareUnsigned(cursor.key(), fence) < 0
          && visitor.test(Stored.of(OutboxRow.sequenceIn(cursor.key()), cursor.value()))) {
        cursor.next();
      }
    }
  }
}
