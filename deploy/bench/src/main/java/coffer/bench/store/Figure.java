package coffer.bench.store;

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
  BACKUP_TIME("backup, µs for each blob", Double.POSITIVE_INFINITY);

  final String label;

  /** The most that it may grow by with ten times the blobs. */
  final double growthMax;

  Figure(String label, double growthMax) {
    this.label = label;
    this.growthMax = growthMax;
  }
}
