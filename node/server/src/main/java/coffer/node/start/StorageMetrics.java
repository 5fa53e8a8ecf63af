package coffer.node.start;

import coffer.metrics.Metrics;
import coffer.node.cluster.health.DriveMetrics;
import coffer.node.index.IndexNode.Replica;
import coffer.node.runtime.rocksdb.DatabaseState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The metrics of a node's disk, databases and logs. */
final class StorageMetrics {
  private StorageMetrics() {}

  static void register(Metrics metrics, NodeComponents base) {
    DriveMetrics.register(metrics, base.disk()::status);
    metrics.histogram(
        "coffer_drive_call_seconds",
        "Latency of the drive's reads and writes, including their wait for it.",
        List.of("drive", "work"),
        base.disk()::times);
    databases(metrics, base);
    metrics.gauge(
        "coffer_disk_direct_writes",
        "Whether large objects are written with direct I/O, as chosen by a measurement at the first"
            + " start.",
        () -> directWrites(base));
    metrics.gauge(
        "coffer_index_cache_bytes",
        "Bytes of index rows in memory.",
        () -> base.index().cachedBytes());
    metrics.gauge(
        "coffer_index_position",
        "Last log entry of the group that this node has applied.",
        "group",
        replicas(base, replica -> replica.rows().applied().index()));
    metrics.gauge(
        "coffer_index_unapplied_entries",
        "Log entries of the group that are committed and not applied yet on this node.",
        "group",
        replicas(base, replica -> replica.log().unapplied()));
  }

  private static Supplier<Map<String, Long>> replicas(
      NodeComponents base, ToLongFunction<Replica> value) {
    return () ->
        base.index().replicas().stream()
            .collect(Collectors.toMap(Replica::group, value::applyAsLong));
  }

  private static long directWrites(NodeComponents base) {
    return base.disk().writesDirectly() ? 1 : 0;
  }

  private static void databases(Metrics metrics, NodeComponents base) {
    metrics.gauge(
        "coffer_database_table_bytes",
        "Bytes in RocksDB's table files.",
        "database",
        databases(base, DatabaseState::tableBytes));
    metrics.gauge(
        "coffer_database_memtable_bytes",
        "Bytes written to RocksDB and not flushed yet.",
        "database",
        databases(base, DatabaseState::memtableBytes));
    metrics.gauge(
        "coffer_database_compaction_pending_bytes",
        "Estimated bytes pending compaction in RocksDB.",
        "database",
        databases(base, DatabaseState::compactionBytes));
    metrics.counter(
        "coffer_database_stalls_total",
        "Times that RocksDB slowed down or stopped writes.",
        "database",
        databases(base, DatabaseState::stalls));
  }

  private static Supplier<Map<String, Long>> databases(
      NodeComponents base, ToLongFunction<DatabaseState> value) {
    return () -> {
      var states = new HashMap<String, DatabaseState>(base.index().databases());
      base.disk().database().ifPresent(state -> states.put("chunks", state));
      return states.entrySet().stream()
          .collect(
              Collectors.toMap(Map.Entry::getKey, state -> value.applyAsLong(state.getValue())));
    };
  }
}
