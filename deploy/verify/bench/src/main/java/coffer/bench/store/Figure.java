package coffer.bench.store;

import java.util.EnumSet;
import java.util.List;

/** What the growth run reports at each size. */
enum Figure {
  NODE_HEAP("live heap, node through start and backup, MiB", 1.2),
  REPAIR_HEAP("live heap, comparison, repair and scrub, MiB", 1.2),
  BACKUP_HEAP("live heap, backup command, MiB", 1.2),
  READY_AFTER_STOP("time to ready after a clean stop, ms", 1.5),
  READY_AFTER_KILL("time to ready after kill -9, ms", 1.5),
  COMPARISON_BYTES("comparison that finds nothing, bytes read", 1.2),
  REPAIR_ENTRIES("100 missing blobs, entries read", Double.POSITIVE_INFINITY),
  REPAIR_TIME("100 missing blobs, found and repaired, ms", 2),
  FILL_TIME("fill, µs for each blob", Double.POSITIVE_INFINITY),
  SCRUB_TIME("scrub, µs for each blob", Double.POSITIVE_INFINITY),
  BACKUP_TIME("backup, µs for each blob", Double.POSITIVE_INFINITY),

  OBJECT_PUT("PUT, µs for each object", 2),
  OBJECT_INDEX_BYTES("index, bytes for each object", 1.2),
  /** Caches fill up to their limits. */
  OBJECT_RESIDENT("resident memory, MiB", Double.POSITIVE_INFINITY),
  OBJECT_HEAP("live heap, MiB", 2),
  OBJECT_READY_AFTER_STOP("time to ready after a clean stop, ms", 2),
  /** It depends on how full the memtables were. */
  OBJECT_READY_AFTER_KILL("time to ready after kill -9, ms", Double.POSITIVE_INFINITY),
  OBJECT_SCRUB("scrub, µs for each object", 2),
  OBJECT_LIST("listing, µs for each object", 2),
  OBJECT_BACKUP("backup, µs for each object", 2),
  /** It makes a random read for each object, so it depends on the page cache. */
  OBJECT_CHECK("check, µs for each object", Double.POSITIVE_INFINITY),
  OBJECT_RESTORE("restore, µs for each object", 2);

  static final List<Figure> OF_BLOBS = List.copyOf(EnumSet.range(NODE_HEAP, BACKUP_TIME));
  static final List<Figure> OF_OBJECTS = List.copyOf(EnumSet.range(OBJECT_PUT, OBJECT_RESTORE));

  final String label;

  /** The most that it may grow by with ten times the blobs. */
  final double growthMax;

  Figure(String label, double growthMax) {
    this.label = label;
    this.growthMax = growthMax;
  }
}
