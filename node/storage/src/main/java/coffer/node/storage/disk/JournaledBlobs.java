package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.catalogue.Entry;
import coffer.node.storage.catalogue.Tally;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The blobs with chunks in the journal. Their entries exist only here, where the replay restores
 * them, and take the place of any that the stored catalogue has. Guarded by {@link PackedBlobs},
 * except for the entries and the totals.
 */
final class JournaledBlobs {
  /**
   * @param hidden the entry of the blob's row
   */
  private record Slot(JournaledBlob blob, Entry entry, @Nullable Entry hidden) {}

  private final NavigableMap<BlobId, Slot> slots = new ConcurrentSkipListMap<>(BlobId.BY_NAME);

  /** What these blobs add to the sums of the stored catalogue. */
  final Tally tally = new Tally();

  @Nullable JournaledBlob get(BlobId id) {
    var slot = slots.get(id);
    return slot == null ? null : slot.blob();
  }

  Collection<JournaledBlob> all() {
    return slots.values().stream().map(Slot::blob).toList();
  }

  /**
   * Adds a blob, or replaces the one of its id.
   *
   * @param stored the entry of its row, if it has one
   */
  void put(JournaledBlob blob, @Nullable Entry stored) {
    var slot = new Slot(blob, blob.entry(), stored);
    uncount(slots.put(blob.id(), slot));
    tally.replace(stored, slot.entry());
  }

  /** Call after a blob may have become whole. */
  void changed(JournaledBlob blob) {
    var slot = slots.get(blob.id());
    if (slot != null && slot.blob().equals(blob)) {
      put(blob, slot.hidden());
    }
  }

  /** Call after the blob's chunks in a journal file have got this row. */
  void moved(BlobId id, long file, PackedRow row) {
    var blob = Objects.requireNonNull(get(id));
    blob.moved(file, row);
    if (blob.isSettled()) {
      remove(id);
    } else {
      put(blob, row.entry(id));
    }
  }

  void remove(BlobId id) {
    uncount(slots.remove(id));
  }

  private void uncount(@Nullable Slot slot) {
    if (slot != null) {
      tally.replace(slot.entry(), slot.hidden());
    }
  }

  @Nullable Entry entry(BlobId id) {
    var slot = slots.get(id);
    return slot == null ? null : slot.entry();
  }

  /** The entries of all pieces of a blob. */
  List<Entry> pieces(BlobId blob) {
    var found = new ArrayList<Entry>();
    for (var slot : slots.tailMap(blob.blob()).values()) {
      if (!slot.entry().blob().blob().equals(blob.blob())) {
        break;
      }
      found.add(slot.entry());
    }
    return found;
  }

  /** A blob leaves only once its row is written: ask here first, and none is missed. */
  List<Entry> entries(Predicate<BlobId> wanted) {
    return slots.values().stream().map(Slot::entry).filter(it -> wanted.test(it.blob())).toList();
  }
}
