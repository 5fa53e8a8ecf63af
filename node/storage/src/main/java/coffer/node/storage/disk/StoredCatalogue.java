package coffer.node.storage.disk;

import coffer.node.peer.partition.Catalogue;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobId.Lane;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.catalogue.CatalogueRows;
import coffer.node.storage.catalogue.Entry;
import coffer.node.storage.catalogue.Shelf;
import coffer.stage.Reason;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The catalogue of a chunk store: its {@link CatalogueRows}, with the {@link JournaledBlobs} laid
 * over them. No answer is given before an audit has made up for the last crash. Methods fail with
 * {@link Kind#BUSY} while it is not complete.
 */
final class StoredCatalogue implements Catalogue {
  private static final Logger LOG = LoggerFactory.getLogger(StoredCatalogue.class);
  private static final long PAUSE_NANOS_MIN = TimeUnit.MINUTES.toNanos(10);
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** Audits that nobody has asked for take at most one part in so many of the time. */
  private static final int PAUSES = 50;

  private static final int PAGE = 1024;

  private final ChunkStore store;

  private final Clock clock;
  private final ReentrantLock auditing = new ReentrantLock();
  private final AtomicBoolean started = new AtomicBoolean();
  private volatile CatalogueAudit audit;
  private volatile CatalogueRows rows;
  private volatile long dueNanos = System.nanoTime();

  StoredCatalogue(ChunkStore store, CatalogueRows rows, Clock clock) {
    this.store = store;

    this.clock = clock;
    this.rows = rows;
    this.audit = new CatalogueAudit(store, rows, clock);
  }

  /** Call while the store is not in use, after it has opened its database or catalogue anew. */
  void reopened(CatalogueRows anew) {
    rows = anew;
    audit = new CatalogueAudit(store, anew, clock);
    dueNanos = System.nanoTime();
  }

  /** Starts an audit in the background, if one is due. */
  void maintain() {
    if (System.nanoTime() - dueNanos >= 0 && started.compareAndSet(false, true)) {
      Thread.ofPlatform().name("coffer-chunk-audit").daemon().start(this::auditIfDue);
    }
  }

  private void auditIfDue() {
    auditing.lock();
    try {
      if (System.nanoTime() - dueNanos >= 0) {
        auditCounting();
      }
    } catch (ChunkStoreException failed) {
      dueNanos =
          System.nanoTime()
              + (failed.kind() == Kind.BUSY || failed.kind() == Kind.CLOSED ? 0 : RETRY_NANOS);
      if (failed.kind() != Kind.CLOSED) {
        LOG.warn("cannot audit the catalogue of blobs: {}", Reason.of(failed));
      }
    } finally {
      auditing.unlock();
      started.set(false);
    }
  }

  @Override
  public void audit() {
    if (store.isWritable()) {
      auditCounting();
    }
  }

  /** As {@link #audit}; returns the number of files and tables that it has listed. */
  long auditCounting() {
    auditing.lock();
    try {
      long since = System.nanoTime();
      boolean builds = !complete();
      long listed = audit.run();
      long now = System.nanoTime();
      dueNanos = now + Math.max(PAUSE_NANOS_MIN, builds ? 0 : PAUSES * (now - since));
      return listed;
    } finally {
      auditing.unlock();
    }
  }

  @Override
  public void onCorrection(Consumer<String> listener) {
    store.shelved().onCorrection(listener);
  }

  @Override
  public boolean complete() {
    return rows.isComplete() && store.hasAllWrites();
  }

  @Override
  public Totals totals() {
    return rows.totalsWith(store.packed().journaled.tally);
  }

  @Override
  public List<Digest> digests() {
    return answer(db -> store.packed().digests(db));
  }

  @Override
  public List<HeldBlob> page(int partition, Optional<String> after, int limit) {
    var from = after.map(BlobId::parse);
    return answer(
        db -> {
          var journaled =
              journaled(from, BlobId.BY_NAME, blob -> Entry.partitionOf(blob) == partition);
          return merge(
              db.catalogue().page(partition, from, limit), journaled, BlobId.BY_NAME, limit);
        });
  }

  /** Packed blobs by id, which is the order of their tables, then the shelves. */
  @Override
  public List<HeldBlob> inDiskOrder(Optional<String> after, int limit) {
    var from = after.map(BlobId::parse);
    var fromShelf = from.filter(blob -> blob.lane() != Lane.PACKED);
    return answer(
        db -> {
          var found = new ArrayList<HeldBlob>();
          if (fromShelf.isEmpty()) {
            var journaled = journaled(from, BlobId.ORDER, blob -> true);
            found.addAll(merge(PackedRows.page(db, from, limit), journaled, BlobId.ORDER, limit));
          }
          for (var entry : db.catalogue().shelved(fromShelf, limit - found.size())) {
            found.add(entry.held());
          }
          return found;
        });
  }

  static int compareOnDisk(BlobId one, BlobId other) {
    int byPlace = Integer.compare(place(one), place(other));
    var order = one.lane() == Lane.PACKED ? BlobId.ORDER : BlobId.BY_NAME;
    return byPlace != 0 ? byPlace : order.compare(one, other);
  }

  private static int place(BlobId blob) {
    return blob.lane() == Lane.PACKED ? -1 : Shelf.of(blob).number();
  }

  @Override
  public Optional<HeldBlob> find(String blobId) {
    var blob = BlobId.parse(blobId);
    return answer(
        db -> {
          var journaled = store.packed().journaled.entry(blob);
          return Optional.ofNullable(journaled != null ? journaled : db.catalogue().find(blob))
              .map(Entry::held);
        });
  }

  /**
   * The complete pieces of the blobs. Each is looked at, since a file may have vanished behind its
   * entry, and the caller may delete another piece on the strength of this one.
   */
  List<HeldBlob> pieces(List<BlobId> blobs) {
    return answer(db -> store.isWritable() ? entries(db, blobs) : withFiles(db, blobs)).stream()
        .filter(entry -> entry.chunks() > 0 && store.held(entry.blob()) == entry.chunks())
        .map(Entry::held)
        .toList();
  }

  /** A store that cannot write has had no audit, and may lack the entries of its last files. */
  private Collection<Entry> withFiles(ChunkDatabase db, List<BlobId> blobs)
      throws IOException, RocksDBException {
    var found = new LinkedHashSet<>(entries(db, blobs));
    for (var blob : blobs) {
      if (blob.lane() == Lane.FILE) {
        Optional.ofNullable(store.shelved().ofFile(blob)).ifPresent(found::add);
      }
    }
    return found;
  }

  /**
   * What to delete of these blobs; a sweep finds any other pieces. Most drives of a large node have
   * no piece of a blob, and a catalogue that is up to date spares them the look for its file.
   */
  List<BlobId> withPieces(List<BlobId> blobs) {
    var all = new LinkedHashSet<>(blobs);
    boolean upToDate = !audit.isOwed();
    try {
      var entries = store.use(db -> entries(db, blobs));
      all.removeIf(blob -> upToDate && blob.lane() == BlobId.Lane.FILE);
      entries.forEach(entry -> all.add(entry.blob()));
    } catch (ChunkStoreException unread) {
      LOG.debug("cannot list the pieces of blobs: {}", Reason.of(unread));
    }
    return List.copyOf(all);
  }

  private Collection<Entry> entries(ChunkDatabase db, List<BlobId> blobs) throws RocksDBException {
    var found = new LinkedHashMap<BlobId, Entry>();
    for (var blob : blobs) {
      store.packed().journaled.pieces(blob).forEach(entry -> found.put(entry.blob(), entry));
      db.catalogue().pieces(blob).forEach(entry -> found.putIfAbsent(entry.blob(), entry));
    }
    return found.values();
  }

  /** Audits, and visits all blobs in the order of {@link #inDiskOrder}. */
  void visit(Consumer<HeldBlob> visitor) {
    audit();
    var page = inDiskOrder(Optional.empty(), PAGE);
    while (!page.isEmpty()) {
      page.forEach(visitor);
      page = inDiskOrder(Optional.of(page.getLast().blobId()), PAGE);
    }
  }

  private List<Entry> journaled(
      Optional<BlobId> after, Comparator<BlobId> order, Predicate<BlobId> wanted) {
    return store
        .packed()
        .journaled
        .entries(
            blob -> wanted.test(blob) && (after.isEmpty() || order.compare(blob, after.get()) > 0));
  }

  private static List<HeldBlob> merge(
      List<Entry> stored, List<Entry> journaled, Comparator<BlobId> order, int limit) {
    var byId = new TreeMap<BlobId, Entry>(order);
    stored.forEach(entry -> byId.put(entry.blob(), entry));
    for (var entry : journaled) {
      if (byId.size() < limit || limit > 0 && order.compare(entry.blob(), byId.lastKey()) <= 0) {
        byId.put(entry.blob(), entry);
      }
      if (byId.size() > limit) {
        byId.pollLastEntry();
      }
    }
    return byId.values().stream().map(Entry::held).toList();
  }

  private <T> T answer(ChunkStore.Use<T> question) {
    requireComplete();
    if (audit.isOwed() && store.isWritable()) {
      auditing.lock();
      try {
        if (audit.isOwed()) {
          auditCounting();
        }
      } finally {
        auditing.unlock();
      }
    }
    return store.use(
        db -> {
          requireComplete();
          return question.with(db);
        });
  }

  private void requireComplete() {
    if (!complete()) {
      throw new ChunkStoreException(Kind.BUSY, "the catalogue of blobs is being built");
    }
  }
}
