package coffer.node.index.outbox;

import coffer.node.index.decision.OutboxReads;
import coffer.node.index.decision.OutboxReads.Stored;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.OutboxRow;
import coffer.node.index.row.RowChanges;
import coffer.store.event.Backlog;
import coffer.store.event.Entry;
import java.time.Instant;
import java.util.Optional;

/** The changes of one outbox in one decision, which keep its sums and its head exact. */
final class OutboxEdit {
  private final IndexView view;
  private final RowChanges changes;
  private final String outbox;
  private final Instant now;
  private final boolean isNew;
  private final long bytesBefore;
  private long head;
  private boolean isHeadRemoved;
  private long entries;
  private long bytes;
  private long objectBytes;
  private long dropped;
  private long settled;
  private Optional<Instant> oldest;
  private Optional<Instant> lastDrop;

  /**
   * @param changes of the decision, which may have edited the outbox before
   */
  OutboxEdit(IndexView view, RowChanges changes, String outbox, Instant now) {
    this.view = view;
    this.changes = changes;
    this.outbox = outbox;
    this.now = now;
    var row = changes.after(view, OutboxRow.key(outbox)).map(of -> OutboxRow.decode(outbox, of));
    var backlog = row.map(OutboxRow::backlog).orElseGet(() -> Backlog.none(outbox));
    isNew = row.isEmpty();
    head = row.map(OutboxRow::head).orElse(0L);
    entries = backlog.entries();
    bytesBefore = backlog.bytes();
    bytes = bytesBefore;
    objectBytes = backlog.objectBytes();
    dropped = backlog.dropped();
    settled = backlog.settled();
    oldest = backlog.oldest();
    lastDrop = backlog.lastDrop();
  }

  Backlog backlog() {
    return new Backlog(outbox, entries, bytes, objectBytes, oldest, dropped, settled, lastDrop);
  }

  void add(Entry entry, byte[] row) {
    changes.put(OutboxRow.entry(outbox, entry.sequence()), row);
    if (entries++ == 0) {
      head = entry.sequence();
      oldest = Optional.of(entry.event().time());
    }
    bytes += row.length;
    objectBytes += entry.event().createdBytes();
  }

  void remove(Stored stored) {
    changes.delete(OutboxRow.entry(outbox, stored.entry().sequence()));
    isHeadRemoved |= stored.entry().sequence() == head;
    entries--;
    bytes -= stored.bytes();
    objectBytes -= stored.entry().event().createdBytes();
  }

  void countDrop() {
    dropped++;
    lastDrop = Optional.of(now);
  }

  void settle(long drops) {
    settled = Math.max(settled, Math.min(drops, dropped));
  }

  /** Stores the sums. */
  void finish() {
    if (isNew) {
      changes.put(OutboxRow.fence(outbox), new byte[0]);
    }
    if (entries == 0) {
      head = 0;
      oldest = Optional.empty();
    } else if (isHeadRemoved) {
      OutboxReads.visit(view, outbox, head, stored -> !becomesHead(stored.entry()));
    }
    changes.put(OutboxRow.key(outbox), new OutboxRow(head, now, backlog()).encode());
    QueuedBytes.add(view, changes, outbox, bytes - bytesBefore);
  }

  private boolean becomesHead(Entry entry) {
    if (isRemoved(entry.sequence())) {
      return false;
    }
    head = entry.sequence();
    oldest = Optional.of(entry.event().time());
    return true;
  }

  private boolean isRemoved(long sequence) {
    return Optional.empty().equals(changes.rows().get(OutboxRow.entry(outbox, sequence)));
  }
}
