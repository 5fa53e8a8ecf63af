package coffer.node.storage.disk;

import coffer.node.peer.partition.Digest;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobId.Lane;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.catalogue.BuildStage;
import coffer.node.storage.catalogue.CatalogueRows;
import coffer.node.storage.catalogue.Entry;
import coffer.node.storage.catalogue.Shelf;
import coffer.node.storage.catalogue.Tally;
import coffer.node.storage.file.BlobFiles;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a catalogue agree with the disk: builds what is missing of it, and compares the shelves
 * with their entries. It holds a page at most, and the store may change or close between any two
 * steps. For one thread at a time.
 */
final class CatalogueAudit {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogueAudit.class);
  private static final int PAGE = 1024;

  /**
   * Files whose length each audit checks, in turn, since a folder's stamp does not show a cut file.
   * In a large store the scrub is likelier to find it.
   */
  private static final int MEASURED = 4096;

  private final ChunkStore store;
  private final PackedBlobs packed;
  private final ShelvedBlobs shelved;
  private final BlobFiles files;
  private final Clock clock;

  /** The catalogue that is audited; one that replaces it gets a new audit. */
  private final CatalogueRows rows;

  private Optional<BlobId> measured = Optional.empty();

  /** {@link ShelvedBlobs#missed} when the last whole audit began. */
  private volatile long madeUpFor = -1;

  CatalogueAudit(ChunkStore store, CatalogueRows rows, Clock clock) {
    this.store = store;
    this.packed = store.packed();
    this.shelved = store.shelved();
    this.files = store.files();
    this.rows = rows;
    this.clock = clock;
  }

  /** Whether the entries may lack changes that the store itself has made. Any thread may ask. */
  boolean isOwed() {
    return madeUpFor != shelved.missed();
  }

  /** Returns the number of files and tables that it has listed. */
  long run() {
    long missed = shelved.missed();
    boolean builds = !rows.isComplete();
    while (rows.stage() instanceof BuildStage.Rows(var after)) {
      enterRows(after);
    }
    long listed = 0;
    try {
      for (var shelf : Shelf.ALL) {
        if (!shelf.equals(Shelf.TABLES)) {
          listed += auditFolder(shelf);
        } else if (isOwed()) {
          // Only the store changes its tables.
          listed += compare(shelf, use(BlobTables::all)::forEach);
        }
      }
      measure();
    } catch (IOException failed) {
      throw ChunkStoreException.of(failed);
    }
    madeUpFor = missed;
    if (builds) {
      step(db -> rows.reached(new BuildStage.Complete()));
      LOG.info("the catalogue of this node's blobs is built");
    }
    return listed;
  }

  private void enterRows(Optional<BlobId> after) {
    step(
        db -> {
          var blobs =
              PackedRows.page(db, after, PackedBlobs.STEP).stream().map(Entry::blob).toList();
          if (blobs.isEmpty()) {
            packed.enterTables(db);
            rows.reached(new BuildStage.Shelves());
          } else {
            packed.enter(db, blobs);
            rows.reached(BuildStage.after(blobs.getLast()));
          }
        });
  }

  private long auditFolder(Shelf shelf) throws IOException {
    var now = clock.instant();
    var stamp = files.stamp(shelf.folder());
    if (stamp.isEmpty()) {
      entries(shelf, entry -> correct(entry.blob()));
      return 0;
    }
    if (use(db -> rows.isAudited(shelf, stamp.get()))) {
      return 0;
    }
    long listed = compare(shelf, visitor -> files.list(shelf.folder(), visitor));
    if (stamp.get().isSettled(now)) {
      step(db -> rows.audited(shelf, stamp.get(), () -> files.stamp(shelf.folder())));
    }
    return listed;
  }

  /** The blobs that a shelf really has, in any order. */
  private interface Listing {
    void visit(Consumer<BlobId> visitor) throws IOException;
  }

  /**
   * Compares by the digests of partitions, which needs neither order nor lookups, and looks at
   * single blobs only where these differ. So do those of incomplete copies, always.
   */
  private long compare(Shelf shelf, Listing listing) throws IOException {
    var difference = new Tally();
    listing.visit(blob -> difference.replace(null, new Entry(blob, 1, 0)));
    long listed = difference.totals().blobs();
    entries(shelf, entry -> difference.replace(entry, null));
    var digests = difference.digests();
    if (!digests.stream().allMatch(Digest.EMPTY::equals)) {
      Consumer<BlobId> suspect =
          blob -> {
            if (!digests.get(Entry.partitionOf(blob)).equals(Digest.EMPTY)) {
              correct(blob);
            }
          };
      entries(shelf, entry -> suspect.accept(entry.blob()));
      listing.visit(suspect);
    }
    return listed;
  }

  private void entries(Shelf shelf, Consumer<Entry> visitor) {
    List<Entry> page = List.of();
    do {
      var after = last(page);
      page = use(db -> rows.shelved(shelf, after, PAGE));
      page.forEach(visitor);
    } while (page.size() == PAGE);
  }

  private void measure() throws IOException {
    var page = use(db -> rows.shelved(measured, MEASURED));
    measured = page.size() == MEASURED ? last(page) : Optional.empty();
    for (var entry : page) {
      var blob = entry.blob();
      if (blob.lane() == Lane.FILE && !files.hasLength(blob, entry.storedBytes())) {
        correct(blob);
      }
    }
  }

  private static Optional<BlobId> last(List<Entry> page) {
    return page.isEmpty() ? Optional.empty() : Optional.of(page.getLast().blob());
  }

  private void correct(BlobId blob) {
    step(db -> shelved.correct(db, blob));
  }

  /** An operation on the open database that has no result. */
  private interface Step {
    void with(ChunkDatabase db) throws IOException, RocksDBException;
  }

  private void step(Step step) {
    use(
        db -> {
          step.with(db);
          return db;
        });
  }

  private <T extends @Nullable Object> T use(ChunkStore.Use<T> use) {
    return store.use(
        db -> {
          if (!store.isWritable()) {
            throw new ChunkStoreException(Kind.CLOSED, "the chunk store takes no writes");
          }
          if (!rows.equals(db.catalogue())) {
            throw new ChunkStoreException(Kind.BUSY, "the catalogue was reopened during its audit");
          }
          return use.with(db);
        });
  }
}
