package coffer.node.index.database;

import coffer.node.index.log.LogPosition;
import coffer.node.index.row.BlobMention;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.Derivation;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ListEntry;
import coffer.node.index.row.PartitionSummary;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowCursor;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.StoredShare;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.placement.Partitions;
import coffer.stage.Reason;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The upkeep of a group's list of blobs. Each replica derives it from the extents and garbage rows
 * that an entry changes, in the same atomic write; it is not replicated. Rows that had no list are
 * added a few at a time. Adding a blob twice changes nothing, so entries need not mind how far that
 * walk has come. Any thread may look at the {@link #edition}; all else needs exclusive write
 * access.
 */
final class BlobListWriter {
  private static final Logger LOG = LoggerFactory.getLogger(BlobListWriter.class);
  private static final int ROWS = 256;
  private static final byte[] END = RowKeys.prefixEnd(ListEntry.prefix());

  private final RowGuard guard;
  private final WriteOptions write;
  private final RowHealth health;
  private volatile Edition edition = new Edition();
  private volatile Runnable discarded = () -> {};

  /** The last entry that was applied. */
  private long index;

  /** The list from one beginning of its build to the next. */
  static final class Edition {
    private final AtomicReferenceArray<PartitionSummary> summaries =
        new AtomicReferenceArray<>(Partitions.COUNT);
    private volatile Optional<byte[]> resumeAt = Optional.of(BlobMention.first());
    private volatile Optional<StoredShare> share = Optional.empty();

    boolean complete() {
      return resumeAt.isEmpty();
    }

    PartitionSummary summary(int partition) {
      var summary = summaries.get(partition);
      return summary == null ? PartitionSummary.EMPTY : summary;
    }

    /** Whether the digests of this share, or of none, are the ones that are kept up. */
    boolean follows(Optional<StoredShare> wanted) {
      return share.map(StoredShare::fingerprint).equals(wanted.map(StoredShare::fingerprint));
    }
  }

  BlobListWriter(RowGuard guard, WriteOptions write, RowHealth health) {
    this.guard = guard;
    this.write = write;
    this.health = health;
  }

  Edition edition() {
    return edition;
  }

  /** Sets who builds the list after it was discarded; it must not block. */
  void onDiscard(Runnable builder) {
    discarded = builder;
  }

  /** Wakes the builder, whose latest steps were lost with the memtable. */
  void resumeBuild() {
    discarded.run();
  }

  /** Reads the summaries, and discards a list that has missed an entry or cannot be read. */
  void load(RocksDB rocks, LogPosition applied) throws RocksDBException {
    index = applied.index();
    if (applied.equals(LogPosition.NONE)) {
      discard(rocks);
      edition.resumeAt = Optional.empty();
      return;
    }
    try {
      // A list that was written without the key must not get codes along with the other rows.
      var stored =
          guard.wrote(rocks.get(Derivation.ofList()))
              ? RocksView.uncached(rocks, guard, this::stored)
              : Optional.<Edition>empty();
      if (stored.isPresent()) {
        edition = stored.get();
        return;
      }
    } catch (RocksDBException | RuntimeException unread) {
      LOG.warn("the list of blobs is built again: {}", Reason.of(unread));
    }
    discard(rocks);
  }

  private Optional<Edition> stored(IndexView view) {
    var derived = Derivation.decode(view.get(Derivation.ofList()).orElseThrow());
    if (derived.index() != index) {
      return Optional.empty();
    }
    var found = new Edition();
    found.resumeAt = derived.resumeAt();
    found.share = view.get(StoredShare.key()).map(StoredShare::decode);
    try (var cursor = view.cursorUpTo(ListEntry.prefix())) {
      for (cursor.seek(PartitionSummary.prefix()); cursor.valid(); cursor.next()) {
        found.summaries.set(
            PartitionSummary.partition(cursor.key()), PartitionSummary.decode(cursor.value()));
      }
    }
    return Optional.of(found);
  }

  /** Makes the list incomplete and empty, and has it built again. */
  void discard(RocksDB rocks) throws RocksDBException {
    edition = new Edition();
    // A deleted range slows reads down until it is compacted, so a new store gets none.
    if (hasRows(rocks)) {
      rocks.deleteRange(write, Derivation.ofList(), END);
    }
    discarded.run();
  }

  private boolean hasRows(RocksDB rocks) {
    try {
      return RocksView.uncached(
          rocks,
          guard,
          view -> {
            try (var cursor = view.cursorUpTo(END)) {
              cursor.seek(Derivation.ofList());
              return cursor.valid();
            }
          });
    } catch (RuntimeException unreadable) {
      return true;
    }
  }

  /**
   * Adds to the batch of an entry what it means for the list.
   *
   * @return to be run after the batch was written
   */
  Runnable change(RocksDB rocks, WriteBatch batch, RowChanges changes, LogPosition at)
      throws RocksDBException {
    var update = new Update(rocks);
    try {
      update.follow(changes);
    } catch (RocksDBException | CorruptRowException damaged) {
      // The entry itself can be written, and the build finds its rows.
      LOG.warn("the list of blobs is built again: {}", damaged.getMessage());
      discard(rocks);
      update = new Update(rocks);
    }
    return update.addTo(batch, new Derivation(at.index(), edition.resumeAt));
  }

  /**
   * Lists the blobs of the next rows.
   *
   * @return false when none is left
   */
  boolean buildNext(RocksDB rocks) throws RocksDBException {
    if (edition.complete()) {
      return false;
    }
    var from = edition.resumeAt.orElseThrow();
    var update = new Update(rocks);
    var page = RowPage.of(rocks, guard, from, BlobMention.endOfKind(from), ROWS, this::mention);
    try {
      for (var mention : page.found()) {
        update.put(mention.blobId(), mention.addedTo(update.get(mention.blobId())));
      }
    } catch (CorruptRowException damaged) {
      discard(rocks);
      return true;
    }
    update.write(page.next().or(() -> BlobMention.afterKind(from)));
    return !edition.complete();
  }

  /**
   * An unreadable row must not keep the list from all other blobs for good. Its own blob is safe,
   * since nothing is deleted for good unless all rows can be read.
   */
  private Optional<BlobMention> mention(IndexView view, RowCursor cursor) {
    try {
      return BlobMention.in(cursor.key(), cursor.value());
    } catch (CorruptRowException damaged) {
      if (health.found(damaged)) {
        throw damaged;
      }
      return Optional.empty();
    }
  }

  /** Notes that the extent in a blob's entry is gone, which no garbage row has told. */
  void dropExtent(RocksDB rocks, String blobId) throws RocksDBException {
    var update = new Update(rocks);
    update.put(blobId, update.get(blobId).withoutExtent());
    update.write(edition.resumeAt);
  }

  /** Keeps up the digests of this share from now on, or of none. */
  void follow(RocksDB rocks, Optional<StoredShare> share) throws RocksDBException {
    var key = StoredShare.key();
    if (share.isPresent()) {
      rocks.put(write, key, guard.toDisk(key, share.get().encode()));
    } else {
      rocks.delete(write, key);
    }
    edition.share = share;
  }

  /**
   * Stores the digest of a share.
   *
   * @param all the digest of the entries that it was computed from
   * @return false if the partition has changed since
   */
  boolean store(RocksDB rocks, int partition, Digest all, StoredShare share, Digest shared)
      throws RocksDBException {
    var summary = edition.summary(partition);
    if (!summary.all().equals(all)) {
      return false;
    }
    var update = new Update(rocks);
    update.summaries.put(partition, summary.with(share, shared));
    update.write(edition.resumeAt);
    return true;
  }

  /** Changes of the list that are written together. */
  private final class Update {
    private final RocksDB rocks;
    private final Map<String, ListEntry> entries = new HashMap<>();
    private final Map<Integer, PartitionSummary> summaries = new HashMap<>();
    private final Map<String, ListEntry> before = new HashMap<>();

    Update(RocksDB rocks) {
      this.rocks = rocks;
    }

    /**
     * The entry that drops an extent adds a garbage row, so deleted extents, most of which may be
     * inline, need not be read.
     */
    void follow(RowChanges changes) throws RocksDBException {
      for (var row : changes.ofKind(RowKeys.GARBAGE_BLOB).entrySet()) {
        var blobId = BlobMention.garbage(row.getKey());
        if (blobId.isPresent()) {
          var entry = get(blobId.get()).withGarbageRow(row.getValue().isPresent());
          boolean dropped = entry.extent().filter(changes::has).isPresent();
          put(blobId.get(), dropped ? entry.withoutExtent() : entry);
        }
      }
      for (var row : changes.ofKind(RowKeys.EXTENT).entrySet()) {
        var live = row.getValue().flatMap(value -> BlobMention.in(row.getKey(), value));
        if (live.isPresent()) {
          put(live.get().blobId(), live.get().addedTo(get(live.get().blobId())));
        }
      }
    }

    ListEntry get(String blobId) throws RocksDBException {
      var known = entries.getOrDefault(blobId, before.get(blobId));
      if (known != null) {
        return known;
      }
      var stored = ListEntry.NONE;
      if (edition.summary(Partitions.of(blobId)).mayList(blobId)) {
        var key = ListEntry.key(blobId);
        stored = guard.value(key, rocks.get(key)).map(ListEntry::decode).orElse(stored);
      }
      before.put(blobId, stored);
      return stored;
    }

    void put(String blobId, ListEntry entry) throws RocksDBException {
      if (entry.listed() != get(blobId).listed()) {
        int partition = Partitions.of(blobId);
        var summary = summaries.getOrDefault(partition, edition.summary(partition));
        summaries.put(partition, summary.after(blobId, entry.listed(), edition.share));
      }
      entries.put(blobId, entry);
    }

    Runnable addTo(WriteBatch batch, Derivation derived) throws RocksDBException {
      for (var entry : entries.entrySet()) {
        var key = ListEntry.key(entry.getKey());
        if (entry.getValue().listed()) {
          batch.put(key, guard.toDisk(key, entry.getValue().encode()));
        } else {
          batch.delete(key);
        }
      }
      for (var summary : summaries.entrySet()) {
        var key = PartitionSummary.key(summary.getKey());
        batch.put(key, guard.toDisk(key, summary.getValue().encode()));
      }
      batch.put(Derivation.ofList(), guard.toDisk(Derivation.ofList(), derived.encode()));
      return () -> {
        summaries.forEach(edition.summaries::set);
        index = derived.index();
        edition.resumeAt = derived.resumeAt();
      };
    }

    void write(Optional<byte[]> resumeAt) throws RocksDBException {
      try (var batch = new WriteBatch()) {
        var written = addTo(batch, new Derivation(index, resumeAt));
        rocks.write(write, batch);
        written.run();
      }
    }
  }
}
