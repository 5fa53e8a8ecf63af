package coffer.node.index.database;

import coffer.node.index.database.BlobListWriter.Edition;
import coffer.node.index.database.GroupBlobs.Audited;
import coffer.node.index.row.BlobMention;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ListEntry;
import coffer.node.index.row.RowCursor;
import coffer.node.index.row.RowKeys;
import coffer.stage.Reason;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** The walks that hold a group's list of blobs against the rows that it was derived from. */
final class RowAudit {
  private static final int ROWS = 512;
  private static final byte[] END = RowKeys.kind(RowKeys.PROOF);

  private final SharedDatabase database;
  private final RowWrites writes;
  private final BlobListWriter list;
  private final RowGuard guard;
  private final RowHealth health;
  private final BiConsumer<Edition, String> discard;

  /** What an audit makes of one row. */
  private sealed interface Finding {
    record Sound(int bytes) implements Finding {}

    /** The list lacks what the row says, or is unreadable there. */
    record Lacking(String what) implements Finding {}

    /** The blob's extent went without a garbage row, as a forged one does. */
    record Abandoned(String blobId) implements Finding {}
  }

  /**
   * @param discard takes the reason
   */
  RowAudit(
      SharedDatabase database,
      RowWrites writes,
      BlobListWriter list,
      RowGuard guard,
      RowHealth health,
      BiConsumer<Edition, String> discard) {
    this.database = database;
    this.writes = writes;
    this.list = list;
    this.guard = guard;
    this.health = health;
    this.discard = discard;
  }

  /**
   * Visits the blobs that extents and garbage rows name, for as long as the visitor returns true.
   *
   * @return whether it has seen all
   */
  boolean visit(Predicate<String> visitor) {
    for (var at = Optional.of(BlobMention.first()); at.isPresent(); ) {
      if (Thread.currentThread().isInterrupted()) {
        throw new IllegalStateException("interrupted while reading the rows of blobs");
      }
      var page = mentions(at.get());
      if (!page.found().stream().allMatch(visitor)) {
        return false;
      }
      at = page.next();
    }
    return true;
  }

  /** One step of {@link #visit}, from the key of an extent or a garbage row. */
  RowPage<String> mentions(byte[] from) {
    var page =
        page(
            from,
            BlobMention.endOfKind(from),
            (view, row) -> BlobMention.in(row.key(), row.value()).map(BlobMention::blobId));
    return new RowPage<>(page.found(), page.next().or(() -> BlobMention.afterKind(from)));
  }

  /** As {@link GroupBlobs#audit}. */
  Audited next(byte[] from) {
    var edition = list.edition();
    boolean complete = edition.complete();
    var first = Arrays.compareUnsigned(from, ListEntry.prefix()) < 0 ? ListEntry.prefix() : from;
    var page = page(first, END, (view, row) -> Optional.of(examine(view, row, complete)));
    long bytes = 0;
    for (var finding : page.found()) {
      switch (finding) {
        case Finding.Sound(int length) -> bytes += length;
        case Finding.Lacking(var what) -> discard.accept(edition, what);
        case Finding.Abandoned(var blobId) -> forget(blobId);
      }
    }
    return new Audited(bytes, page.next());
  }

  private Finding examine(IndexView view, RowCursor row, boolean complete) {
    var key = row.key();
    if (key[0] == RowKeys.META) {
      return RowKeys.startsWith(key, ListEntry.prefix()) ? entry(view, row) : new Finding.Sound(0);
    }
    try {
      var value = row.value();
      var unlisted = BlobMention.in(key, value).filter(blob -> complete && !isListed(view, blob));
      return unlisted.isPresent()
          ? new Finding.Lacking("it lacks blob " + unlisted.get().blobId())
          : new Finding.Sound(key.length + value.length);
    } catch (CorruptRowException damaged) {
      health.found(damaged);
      return new Finding.Sound(key.length);
    }
  }

  private static boolean isListed(IndexView view, BlobMention blob) {
    try {
      return blob.isIn(entry(view, blob.blobId()));
    } catch (CorruptRowException damaged) {
      return false;
    }
  }

  private static ListEntry entry(IndexView view, String blobId) {
    return view.get(ListEntry.key(blobId)).map(ListEntry::decode).orElse(ListEntry.NONE);
  }

  private static Finding entry(IndexView view, RowCursor row) {
    try {
      var blobId = ListEntry.blobId(row.key());
      var value = row.value();
      return isAbandoned(view, blobId, ListEntry.decode(value))
          ? new Finding.Abandoned(blobId)
          : new Finding.Sound(row.key().length + value.length);
    } catch (CorruptRowException damaged) {
      return new Finding.Lacking(Reason.of(damaged));
    }
  }

  private static boolean isAbandoned(IndexView view, String blobId, ListEntry entry) {
    try {
      return entry.live()
          && !entry
              .extent()
              .flatMap(view::get)
              .flatMap(ExtentCodec::blobId)
              .equals(Optional.of(blobId));
    } catch (CorruptRowException damagedExtent) {
      return false;
    }
  }

  private void forget(String blobId) {
    writes.maintain(
        "cannot write the list of blobs",
        rocks -> {
          if (RocksView.uncached(
              rocks, guard, view -> isAbandoned(view, blobId, entry(view, blobId)))) {
            list.dropExtent(rocks, blobId);
          }
          return true;
        });
  }

  private <T> RowPage<T> page(
      byte[] from, byte[] end, BiFunction<IndexView, RowCursor, Optional<T>> reader) {
    try (var use = database.use()) {
      return RowPage.of(use.rocks(), guard, from, end, ROWS, reader);
    } catch (RuntimeException failed) {
      health.found(failed);
      throw failed;
    }
  }
}
