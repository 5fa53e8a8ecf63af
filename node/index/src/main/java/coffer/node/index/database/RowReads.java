package coffer.node.index.database;

import coffer.node.index.row.IndexView;
import java.util.Optional;
import java.util.function.Function;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;

/**
 * The reads of a group's rows from RocksDB snapshots: for most threads from memory or disk, for
 * those that should not block from memory first.
 */
final class RowReads {
  private final SharedDatabase database;
  private final InlineReadPermit turn;
  private final ConfigurationRows configuration;
  private final BucketCounters counters;
  private final RowHealth health;
  private final RowGuard guard;
  private final CacheHitPredictor guess = new CacheHitPredictor();

  /**
   * @param turn the permit for disk reads of threads that should not block
   * @param configuration updated by the writers
   */
  RowReads(
      SharedDatabase database,
      InlineReadPermit turn,
      ConfigurationRows configuration,
      BucketCounters counters,
      RowHealth health,
      RowGuard guard) {
    this.database = database;
    this.turn = turn;
    this.configuration = configuration;
    this.counters = counters;
    this.health = health;
    this.guard = guard;
  }

  /** As {@link IndexRows#read}; waits for the disk where it has to. */
  <R> R read(Function<IndexView, R> reader, Optional<PartialRead> found) {
    try (var use = database.use()) {
      return read(use.database(), reader, found, ReadTier.READ_ALL_TIER);
    }
  }

  /** As {@link IndexRows#readDeleted}. */
  <R> Optional<R> readDeleted(byte[] group, Function<IndexView, R> reader) {
    try (var use = database.use()) {
      return use.database()
          .deletedExtents
          .read(
              group,
              snapshot -> {
                try (var reading = new ReadOptions().setSnapshot(snapshot)) {
                  return reader.apply(new RocksView(use.rocks(), reading, guard.reading()));
                }
              });
    }
  }

  /** As {@link IndexRows#readHere}. */
  <R> Optional<R> readHere(Function<IndexView, R> reader, PartialRead found, boolean fromDisk) {
    var free = database.useNow();
    if (free.isEmpty()) {
      return Optional.empty();
    }
    try (var use = free.get()) {
      return readHere(use.database(), reader, Optional.of(found), fromDisk);
    }
  }

  private <R> Optional<R> readHere(
      RowDatabase from,
      Function<IndexView, R> reader,
      Optional<PartialRead> found,
      boolean fromDisk) {
    try {
      return Optional.of(read(from, reader, found, ReadTier.BLOCK_CACHE_TIER));
    } catch (NotInMemoryException absent) {
      return fromDisk
          ? turn.ifFree(() -> read(from, reader, found, ReadTier.READ_ALL_TIER))
          : Optional.empty();
    }
  }

  private <R> R read(
      RowDatabase from, Function<IndexView, R> reader, Optional<PartialRead> found, ReadTier tier) {
    var values = guard.reading();
    var snapshot = from.rocks.getSnapshot();
    try (var reading = new ReadOptions().setSnapshot(snapshot).setReadTier(tier)) {
      var view = new RocksView(from.rocks, reading, values, counters.outlines());
      var seen = tier == ReadTier.BLOCK_CACHE_TIER ? guess.over(view) : view;
      long sequence = snapshot.getSequenceNumber();
      var rows = configuration.over(sequence, seen);
      return reader.apply(found.map(to -> to.over(from, sequence, rows)).orElse(rows));
    } catch (RuntimeException e) {
      health.found(e);
      throw e;
    } finally {
      from.rocks.releaseSnapshot(snapshot);
    }
  }
}
