package coffer.node.index;

import coffer.node.index.database.IndexRows;
import coffer.node.index.row.BucketCount;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketUsage;
import coffer.store.bucket.BucketUsages;
import coffer.worker.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The objects and bytes of the buckets in this node's groups, and the background thread that
 * derives counts and lists of blobs from rows that have none.
 */
final class CountedBuckets implements BucketUsages, AutoCloseable {
  private final Map<String, IndexRows> rows;
  private Optional<RowMigration> migration = Optional.empty();

  CountedBuckets(Map<String, IndexRows> rows) {
    this.rows = rows;
  }

  @Override
  public boolean complete() {
    return rows.values().stream().allMatch(of -> of.counters().complete());
  }

  @Override
  public List<BucketUsage> all() {
    var all = new ArrayList<BucketUsage>();
    rows.forEach(
        (group, of) ->
            of.counters().all().forEach((name, count) -> all.add(usage(group, name, count))));
    return all;
  }

  private static BucketUsage usage(String group, String name, BucketCount count) {
    var kind =
        group.equals(BucketGroups.REGION) ? BucketKind.GENERAL_PURPOSE : BucketKind.DIRECTORY;
    return new BucketUsage(name, kind, count.objects(), count.bytes());
  }

  /**
   * Starts the thread, now and whenever there is something to derive again.
   *
   * @param room whether the disk has room
   */
  void start(BooleanSupplier room, Workers workers) {
    var deriving =
        new RowMigration(
            workers,
            "counting objects and listing blobs",
            rows.values(),
            of -> of.countNext() || of.blobs().buildNext(),
            () -> {},
            room);
    migration = Optional.of(deriving);
    for (var of : rows.values()) {
      of.blobs().onDiscard(deriving::repeat);
      of.onReload(deriving::repeat);
    }
    // A list may have been discarded before anybody listened.
    deriving.repeat();
  }

  /** Stops the thread; it goes on at the next start. Blocks. */
  @Override
  public void close() {
    migration.ifPresent(RowMigration::close);
  }
}
