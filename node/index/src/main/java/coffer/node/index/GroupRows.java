package coffer.node.index;

import coffer.node.index.database.GroupBlobs;
import coffer.node.index.database.IndexRows;
import coffer.node.index.log.Doubts;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ListEntry;
import coffer.node.index.row.RowCursor;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.StoredShare;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.placement.Scope;
import coffer.store.bucket.Bucket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * This node's rows of one group, for those who look at all of them. Walks take a snapshot for each
 * page, so that they hold back no compaction; they may or may not see changes made meanwhile.
 */
public final class GroupRows {
  /** Limit of the rows of a page. */
  static final int PAGE_ROWS = 512;

  /** A longer row of a bucket counts as several in a page. */
  private static final int ROW_BYTES = 2048;

  private static final int GLANCE_STEPS = 16;
  private static final long GLANCE_BYTES = 2 << 20;

  private final String group;
  private final Scope scope;
  private final IndexRows rows;
  private final Supplier<Doubts> doubts;

  /** The damages that are known to be gone, and the replacements of all rows by then. */
  private long damagesGone;

  private long replacements;

  /** The state of the rows. */
  public enum Damage {
    NONE,
    /** They are being replaced by those of another replica. */
    REPAIRING,
    /** No other replica has them. */
    LASTING
  }

  /** A walk over rows. Blocks; for one thread. */
  public interface Pages<T> {
    /** The next page, which may have no elements; empty after the last. */
    Optional<List<T>> next();

    /** Passes on the elements of all remaining pages. */
    default void forEach(Consumer<T> visitor) {
      for (var page = next(); page.isPresent(); page = next()) {
        page.get().forEach(visitor);
      }
    }
  }

  /**
   * The row of a bucket.
   *
   * @param bucket empty if the row is damaged
   */
  public record BucketRow(String name, Optional<Bucket> bucket) {}

  /** A blob, and the key of the row that refers to it. */
  public record BlobRow(byte[] rowKey, String blobId, long storedBytes) {
    public String bucketId() {
      return HexFormat.of().formatHex(rowKey, 1, 1 + RowKeys.ID_BYTES);
    }
  }

  /** The rows of the group that is named like its scope. */
  public GroupRows(String group, IndexRows rows) {
    this(group, Scope.parse(group), rows, () -> Doubts.NONE);
  }

  /**
   * @param doubts about the group's replicas; it must not block
   */
  public GroupRows(String group, Scope scope, IndexRows rows, Supplier<Doubts> doubts) {
    this.scope = scope;
    this.doubts = doubts;
    this.group = group;
    this.rows = rows;
  }

  /** The rows of the region, on an index node those of the objects, then those of its zone. */
  public static List<GroupRows> of(IndexNode index) {
    var directory = index.directory();
    return index.replicas().stream()
        .map(
            replica ->
                new GroupRows(
                    replica.group(),
                    directory.scopeOf(replica.group()),
                    (IndexRows) replica.rows(),
                    replica.log()::doubts))
        .toList();
  }

  /** The name of the group. */
  public String group() {
    return group;
  }

  /** Where the blobs of these rows are placed. */
  public Scope scope() {
    return scope;
  }

  /** Whether another replica has applied other entries; never blocks. */
  public boolean diverged() {
    return !doubts.get().diverged().isEmpty();
  }

  /** Whether any replica has applied other entries, or has lost some; never blocks. */
  boolean isDoubted() {
    return !doubts.get().equals(Doubts.NONE);
  }

  /** What is known of damage; never blocks. */
  public synchronized Damage damage() {
    var health = rows.health();
    long found = health.damages();
    if (health.damaged()) {
      return Damage.REPAIRING;
    }
    if (health.replacements() != replacements) {
      replacements = health.replacements();
      damagesGone = health.damages();
    }
    return found > damagesGone || rows.hasDamagedFile() ? Damage.LASTING : Damage.NONE;
  }

  private synchronized void provedSound(long damagesBefore) {
    if (rows.health().damages() == damagesBefore) {
      damagesGone = damagesBefore;
    }
  }

  /** Whether the group has a bucket. Blocks. */
  public boolean hasBuckets() {
    // A seek among no buckets steps over all the deleted objects behind them.
    return rows.counters().hasBuckets().orElseGet(this::hasBucketRow);
  }

  private boolean hasBucketRow() {
    return rows.read(view -> view.hasAny(RowKeys.kind(RowKeys.BUCKET)));
  }

  /** The buckets, by name. */
  public Pages<BucketRow> buckets() {
    return walk(
        RowKeys.kind(RowKeys.BUCKET),
        (view, cursor, page) -> {
          var key = cursor.key();
          var name = RowKeys.nameIn(key);
          try {
            var row = cursor.value();
            page.add(new BucketRow(name, Optional.of(BucketCodec.decode(name, row))));
            return 1 + row.length / ROW_BYTES;
          } catch (CorruptRowException damaged) {
            rows.health().found(damaged);
            page.add(new BucketRow(name, Optional.empty()));
            return 1;
          }
        });
  }

  /** The parts of uploads, the objects and the older versions of a bucket. */
  public List<Pages<VersionBlobs>> versions(Bucket bucket) {
    var reader = new VersionBlobsReader(bucket.id(), rows.health()::found);
    return List.of(
        walk(RowKeys.uploads(bucket.id()), reader::upload),
        walk(RowKeys.objects(bucket.id()), reader::object),
        walk(RowKeys.versions(bucket.id()), reader::olderVersion));
  }

  /** The uploads, the objects and the older versions of a bucket, with their sealed keys. */
  public List<Pages<SealedVersion>> sealedVersions(Bucket bucket) {
    var reader = new SealedVersionReader(bucket.id());
    Step<SealedVersion> step =
        (view, cursor, page) -> {
          var version = reader.read(view, cursor.key(), cursor.value());
          version.ifPresent(page::add);
          return 1 + version.map(found -> found.sealedKeys().size()).orElse(0);
        };
    return reader.prefixes().stream().map(prefix -> walk(prefix, step)).toList();
  }

  /**
   * As {@link #sealedVersions}, but from one snapshot, so that an object that is renamed meanwhile,
   * or a version that becomes the latest, is not missed. The visitor must not block.
   */
  public void visitSealedVersions(Bucket bucket, Consumer<SealedVersion> visitor) {
    var reader = new SealedVersionReader(bucket.id());
    rows.read(
        view -> {
          for (var prefix : reader.prefixes()) {
            view.forEach(prefix, (key, row) -> reader.read(view, key, row).ifPresent(visitor));
          }
          return bucket;
        });
  }

  /** The list of the group's blobs. */
  GroupBlobs listed() {
    return rows.blobs();
  }

  /** The digest of each partition of the list; fails while that is incomplete. */
  public List<Digest> digests() {
    return listed().digests();
  }

  /** The digests of a partition at one moment: of all its blobs, and of the codable ones. */
  public record Split(Digest all, Digest codable) {}

  /** As {@link #digests}, for a group with a layout; in any other it reads the whole list. */
  public List<Split> splitDigests() {
    return listed().split(StoredShare.CODABLE).stream()
        .map(sums -> new Split(sums.all(), sums.shared()))
        .toList();
  }

  /** Whether an extent or a garbage row names a blob. Reads them up to the first. Blocks. */
  public boolean hasBlobs() {
    return listed().anyNamedByRows();
  }

  /** The blobs of objects and parts in some partitions, from the list. */
  public Pages<BlobRow> blobsIn(List<Integer> partitions) {
    var left = new ArrayDeque<>(partitions);
    return new Pages<>() {
      private Optional<String> after = Optional.empty();

      @Override
      public Optional<List<BlobRow>> next() {
        var found = new ArrayList<GroupBlobs.Listed>();
        while (!left.isEmpty() && found.size() < PAGE_ROWS) {
          var more = listed().page(left.element(), after, PAGE_ROWS);
          found.addAll(more);
          if (more.size() < PAGE_ROWS) {
            left.remove();
            after = Optional.empty();
          } else {
            after = Optional.of(more.getLast().blobId());
          }
        }
        var live = found.stream().flatMap(blob -> live(blob.blobId(), blob.entry()).stream());
        return found.isEmpty() ? Optional.empty() : Optional.of(live.toList());
      }
    };
  }

  /** Those of the blobs that are of objects and parts, from the list. */
  public Pages<BlobRow> blobsAmong(List<String> blobIds) {
    var pages = blobIds.stream().gather(Gatherers.windowFixed(PAGE_ROWS)).toList().iterator();
    return () ->
        pages.hasNext()
            ? Optional.of(
                pages.next().stream()
                    .flatMap(id -> listed().find(id).flatMap(entry -> live(id, entry)).stream())
                    .toList())
            : Optional.empty();
  }

  private static Optional<BlobRow> live(String blobId, ListEntry entry) {
    return entry.extent().map(key -> new BlobRow(key, blobId, entry.storedBytes()));
  }

  /** The blobs of all objects and parts, from their extents: for as long as there is no list. */
  public Pages<BlobRow> blobs() {
    return walk(RowKeys.kind(RowKeys.EXTENT), this::blob);
  }

  /** Passes of {@link GroupBlobs#audit}. Blocks; for one thread. */
  public final class Audit {
    /** The damages at the beginning of the pass; empty if another process began it. */
    private OptionalLong damagesBefore = OptionalLong.empty();

    private byte[] glancedUntil = {};

    private Audit() {}

    /** Goes on with a few steps, which take in all of a small store. */
    public void glance() {
      long bytes = 0;
      for (int step = 0; step < GLANCE_STEPS && bytes < GLANCE_BYTES; step++) {
        var audited = next(glancedUntil);
        bytes += audited.bytes();
        glancedUntil = audited.next().orElse(new byte[0]);
        if (glancedUntil.length == 0) {
          return;
        }
      }
    }

    /** As {@link GroupBlobs#audit}; a whole pass that finds nothing ends {@link Damage#LASTING}. */
    public GroupBlobs.Audited next(byte[] from) {
      if (from.length == 0) {
        damagesBefore = OptionalLong.of(rows.health().damages());
      }
      var audited = listed().audit(from);
      if (audited.next().isEmpty()) {
        damagesBefore.ifPresent(GroupRows.this::provedSound);
      }
      return audited;
    }
  }

  public Audit audit() {
    return new Audit();
  }

  private int blob(IndexView view, RowCursor cursor, List<BlobRow> page) {
    try {
      blobRow(cursor.key(), cursor.value()).ifPresent(page::add);
    } catch (CorruptRowException damaged) {
      rows.health().found(damaged);
    }
    return 1;
  }

  static Optional<BlobRow> blobRow(byte[] key, byte[] extent) {
    return ExtentCodec.blobOf(extent)
        .map(blob -> new BlobRow(key, blob.blobId(), blob.storedLength()));
  }

  /** Whether the row still refers to the blob. Blocks. */
  public boolean refersTo(BlobRow blob) {
    return rows.read(view -> view.get(blob.rowKey()).flatMap(ExtentCodec::blobId))
        .equals(Optional.of(blob.blobId()));
  }

  /** Whether the blob's row is the only extent of its object or upload. Blocks. */
  public boolean isSoleExtent(BlobRow blob) {
    var prefix = Arrays.copyOf(blob.rowKey(), blob.rowKey().length - Integer.BYTES);
    return rows.read(
        view -> {
          try (var cursor = view.cursor(prefix)) {
            cursor.seek(prefix);
            if (!cursor.on(blob.rowKey())) {
              return false;
            }
            cursor.next();
            return !cursor.on(prefix);
          }
        });
  }

  /** As {@link #refersTo}; false for a damaged row, which shows in {@link #damage} instead. */
  public boolean soundlyRefersTo(BlobRow blob) {
    try {
      return refersTo(blob);
    } catch (CorruptRowException damaged) {
      return false;
    }
  }

  private <T> Pages<T> walk(byte[] prefix, Step<T> step) {
    return new Walk<>(prefix, RowKeys.prefixEnd(prefix), step);
  }

  /** The reading of the row at a cursor. */
  private interface Step<T> {
    /** Returns the number of rows that it has read. */
    int read(IndexView view, RowCursor cursor, List<T> page);
  }

  private final class Walk<T> implements Pages<T> {
    private final byte[] end;
    private final Step<T> step;
    private byte @Nullable [] next;

    Walk(byte[] first, byte[] end, Step<T> step) {
      this.next = first;
      this.end = end;
      this.step = step;
    }

    @Override
    public Optional<List<T>> next() {
      var from = next;
      return from == null ? Optional.empty() : Optional.of(rows.read(view -> page(view, from)));
    }

    private List<T> page(IndexView view, byte[] from) {
      var page = new ArrayList<T>();
      try (var cursor = view.cursorUpTo(end)) {
        cursor.seek(from);
        for (int read = 0; read < PAGE_ROWS && cursor.valid(); cursor.next()) {
          read += step.read(view, cursor, page);
        }
        next = cursor.valid() ? cursor.key() : null;
      }
      return page;
    }
  }
}
