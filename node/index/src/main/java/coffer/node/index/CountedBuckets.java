package coffer.node.index;

import coffer.node.index.database.IndexRows;
import coffer.node.peer.placement.Scope;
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
  private final BooleanSupplier hasAll;
  private Optional<RowWorker> worker = Optional.empty();

  /**
   * @param hasAll whether this node has the rows of all general purpose buckets
   */
  CountedBuckets(Map<String, IndexRows> rows, BooleanSupplier hasAll) {
    this.rows = rows;
    this.hasAll = hasAll;
  }

  /** A sum over some of the general purpose buckets would pass for that of all. */
  @Override
  public boolean includes(BucketKind kind) {
    return kind == BucketKind.DIRECTORY || hasAll.getAsBoolean();
  }

  @Override
  public boolean complete() {
    return rows.values().stream().allMatch(of -> of.counters().complete());
  }

  @Override
  public List<BucketUsage> all() {
    var all = new ArrayList<BucketUsage>();
    rows.forEach(
        (group, of) -> {
          var kind = kindIn(group);
          if (includes(kind)) {
            of.counters()
                .all()
                .forEach(
                    (name, count) ->
                        all.add(new BucketUsage(name, kind, count.objects(), count.bytes())));
          }
        });
    return all;
  }

  private static BucketKind kindIn(String group) {
    return Scope.withId(group).filter(Scope.Zone.class::isInstance).isPresent()
        ? BucketKind.DIRECTORY
        : BucketKind.GENERAL_PURPOSE;
  }

  /**
   * Starts the thread, now and whenever there is something to derive again.
   *
   * @param room whether the disk has room
   */
  void start(BooleanSupplier room, Workers workers) {
    var deriving =
        new RowWorker(
            workers,
            "counting objects and listing blobs",
            rows.values(),
            of -> of.countNext() || of.blobs().buildNext(),
            () -> {},
            room);
    worker = Optional.of(deriving);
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
    worker.ifPresent(RowWorker::close);
  }
}
