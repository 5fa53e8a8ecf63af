package coffer.node.index.salvage;

import coffer.node.index.log.LogPosition;
import coffer.node.index.log.standalone.StoppedLog;
import coffer.node.index.row.RowChanges;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What a log, which may be damaged, can add to the tables.
 *
 * <p>An entry puts and deletes whole rows, so applying it again does no harm as long as all later
 * entries follow. Entries that the tables have already are therefore used too, and replace damaged
 * rows, unless a gap separates them from the tables' position. Entries from before a rotation of
 * the root key are not authentic any more, and count as a gap.
 */
final class UsableLog {
  private final StoppedLog log;
  private final GroupKeys keys;
  private final List<Span> lost = new ArrayList<>();
  private final long after;
  private final long firstKept;
  private LogPosition end;
  private long entries;

  /** An index that the tables must have reached, by the evidence of the log alone. */
  private long leastFlushed;

  /** The entries that follow one index, up to and including another. */
  record Span(long after, long last) {}

  /** Receives the changes of entries in log order. */
  interface Visitor {
    void changes(long index, RowChanges changes) throws IOException;
  }

  private interface Link {
    void entry(Span span, byte[] entry) throws IOException;
  }

  /**
   * Reads the whole log. Blocks.
   *
   * @param flushed the position of the tables; empty if its row is damaged
   */
  UsableLog(StoppedLog log, GroupKeys keys, Optional<LogPosition> flushed) throws IOException {
    this.log = log;
    this.keys = keys;
    firstKept = log.entries().first();
    leastFlushed = log.entries().purged();
    end = new LogPosition(1, leastFlushed);
    var runs = new ArrayList<Span>();
    forEachAuthentic(
        (span, _) -> {
          boolean continues = !runs.isEmpty() && span.after <= runs.getLast().last;
          runs.add(continues ? new Span(runs.removeLast().after, span.last) : span);
        });
    long position = flushed.map(LogPosition::index).orElse(leastFlushed);
    flushed.ifPresent(this::reach);
    log.acknowledged().ifPresent(this::reach);

    runs.removeIf(run -> run.last < position);
    after = runs.isEmpty() ? position : Math.min(position, runs.getFirst().after);
    runs.add(new Span(end.index(), end.index()));
    long reached = position;
    for (var run : runs) {
      if (run.after > reached) {
        lost.add(new Span(reached, run.after));
      }
      reached = run.last;
    }
    if (end.index() == 1) {
      // A replica that joins a log which begins with entry 1 would get neither entry 0 nor a
      // snapshot.
      end = new LogPosition(end.term(), 2);
    }
  }

  private void reach(LogPosition position) {
    end =
        new LogPosition(
            Math.max(end.term(), position.term()), Math.max(end.index(), position.index()));
  }

  /** The index after which entries are used. */
  long after() {
    return after;
  }

  /** The last entry that is known to have existed. */
  LogPosition end() {
    return end;
  }

  /** The entries that neither the log nor the tables have. */
  List<Span> lost() {
    return lost;
  }

  /** Whether the log has every entry since the store was created, so that no table is needed. */
  boolean isComplete() {
    return after == 0 && lost.isEmpty() && end.index() > 0;
  }

  /** Visits the usable entries. Blocks. */
  void forEach(Visitor visitor) throws IOException {
    long expected = entries;
    forEachAuthentic(
        (span, entry) -> {
          if (span.last > after && entry.length > 0) {
            visitor.changes(span.last, RowChanges.decode(keys.entries().changes(entry)));
          }
        });
    if (entries != expected) {
      throw new IOException("the disk has lost another block: try again");
    }
  }

  private void forEachAuthentic(Link link) throws IOException {
    var lastChange = new AtomicLong();
    entries = 0;
    log.entries()
        .forEachIntact(
            (at, entry) -> {
              reach(at);
              var before = keys.entries().predecessor(entry);
              if (before.isEmpty() && entry.length > 0 && keys.required()) {
                leastFlushed = lastChange.get() == 0 ? at.index() : leastFlushed;
              } else if (entry.length == 0 && at.index() == firstKept) {
                // A recovery begins the log with an empty entry in place of one that the tables
                // have.
                leastFlushed = at.index();
              } else if (before.orElse(at.index() - 1) >= lastChange.get()) {
                entries++;
                link.entry(new Span(before.orElse(at.index() - 1), at.index()), entry);
                lastChange.set(entry.length > 0 ? at.index() : lastChange.get());
              }
            });
  }
}
