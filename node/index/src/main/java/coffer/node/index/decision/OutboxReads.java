package coffer.node.index.decision;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexReply;
import coffer.node.index.row.EventCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.OutboxRow;
import coffer.store.event.Entry;
import coffer.store.event.Outboxes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The reads of outboxes. Pure functions. */
public final class OutboxReads {
  /** A page of entries ends once it has so many bytes. */
  private static final int PAGE_BYTES = 1 << 20;

  private OutboxReads() {}

  /** An entry with the length of its row. */
  public record Stored(Entry entry, int bytes) {
    public static Stored of(long sequence, byte[] row) {
      return new Stored(new Entry(sequence, EventCodec.decode(row)), row.length);
    }
  }

  public static Optional<OutboxRow> row(IndexView view, String outbox) {
    return view.get(OutboxRow.key(outbox)).map(row -> OutboxRow.decode(outbox, row));
  }

  public static List<OutboxRow> rows(IndexView view) {
    var rows = new ArrayList<OutboxRow>();
    var prefix = OutboxRow.key("");
    try (var cursor = view.cursor(prefix)) {
      for (cursor.seek(prefix); cursor.on(prefix); cursor.next()) {
        rows.add(OutboxRow.decode(OutboxRow.nameIn(cursor.key()), cursor.value()));
      }
    }
    return rows;
  }

  public static List<Entry> entries(IndexView view, String outbox, long after, int limit) {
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

  /** The last sequence of any outbox; 0 before the first. */
  public static long lastSequence(IndexView view) {
    return view.get(OutboxRow.sequence()).map(OutboxRow::decodeSequence).orElse(0L);
  }

  static IndexReply.Events page(IndexView view, IndexCall.ReadOutbox call) {
    var events = new ArrayList<IndexReply.NumberedEvent>();
    long bytes = 0;
    int limit = Math.min(call.limit(), Outboxes.BATCH_MAX);
    for (var entry : entries(view, call.outbox(), call.after(), limit)) {
      var event = EventCodec.encode(entry.event());
      events.add(new IndexReply.NumberedEvent(entry.sequence(), event));
      bytes += event.length;
      if (bytes >= PAGE_BYTES) {
        break;
      }
    }
    return new IndexReply.Events(events, lastSequence(view));
  }

  static IndexReply.OutboxRows page(IndexView view, IndexCall.ListOutboxes call) {
    var rows = new ArrayList<IndexReply.OutboxSums>();
    var prefix = OutboxRow.key("");
    int limit = Math.min(call.limit(), Outboxes.BATCH_MAX);
    try (var cursor = view.cursor(prefix)) {
      cursor.seek(OutboxRow.key(call.from()));
      for (; rows.size() < limit && cursor.on(prefix); cursor.next()) {
        rows.add(new IndexReply.OutboxSums(OutboxRow.nameIn(cursor.key()), cursor.value()));
      }
    }
    return new IndexReply.OutboxRows(rows);
  }

  /** Visits the entries from a sequence on, for as long as the visitor returns true. */
  public static void visit(IndexView view, String outbox, long from, Predicate<Stored> visitor) {
    var fence = OutboxRow.fence(outbox);
    try (var cursor = view.cursorUpTo(fence)) {
      cursor.seek(OutboxRow.entry(outbox, from));
      while (cursor.valid()
          && visitor.test(Stored.of(OutboxRow.sequenceIn(cursor.key()), cursor.value()))) {
        cursor.next();
      }
    }
  }
}
