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

  static void register(Metrics metrics, OpenedStore store) {
    DriveMetrics.register(metrics, store.drives()::status);
    metrics.histogram(
        "coffer_drive_call_seconds",
        "Latency of the drive's reads and writes, including their wait for it.",
        List.of("drive", "work"),
        store.drives()::times);
    databases(metrics, store);
    metrics.gauge(
        "coffer_disk_direct_writes",
        "Whether large objects are written with direct I/O, as chosen by a measurement at the first"
            + " start.",
        () -> directWrites(store));
    metrics.gauge(
        "coffer_index_cache_bytes",
        "Bytes of index rows in memory.",
        () -> store.index().cachedBytes());
    metrics.gauge(
        "coffer_index_position",
        "Last log entry of the group that this node has applied.",
        "group",
        replicas(store, replica -> replica.rows().applied().index()));
    metrics.gauge(
        "coffer_index_unapplied_entries",
        "Log entries of the group that are committed and not applied yet on this node.",
        "group",
        replicas(store, replica -> replica.log().unapplied()));
  }

  private static Supplier<Map<String, Long>> replicas(
      OpenedStore store, ToLongFunction<Replica> value) {
    return () ->
        store.index().replicas().stream()
            .collect(Collectors.toMap(Replica::group, value::applyAsLong));
  }

  private static long directWrites(OpenedStore store) {
    return store.drives().writesDirectly() ? 1 : 0;
  }

  private static void databases(Metrics metrics, OpenedStore store) {
    metrics.gauge(
        "coffer_database_table_bytes",
        "Bytes in RocksDB's table files.",
        "database",
        databases(store, DatabaseState::tableBytes));
    metrics.gauge(
        "coffer_database_memtable_bytes",
        "Bytes written to RocksDB and not flushed yet.",
        "database",
        databases(store, DatabaseState::memtableBytes));
    metrics.gauge(
        "coffer_database_compaction_pending_bytes",
        "Estimated bytes pending compaction in RocksDB.",
        "database",
        databases(store, DatabaseState::compactionBytes));
    metrics.counter(
        "coffer_database_stalls_total",
        "Times that RocksDB slowed down or stopped writes.",
        "database",
        databases(store, DatabaseState::stalls));
  }

  private static Supplier<Map<String, Long>> databases(
      OpenedStore store, ToLongFunction<DatabaseState> value) {
    return () -> {
      var states = new HashMap<String, DatabaseState>(store.index().databases());
      store.drives().database().ifPresent(state -> states.put("chunks", state));
      return states.entrySet().stream()
          .collect(
              Collectors.toMap(Map.Entry::getKey, state -> value.applyAsLong(state.getValue())));
    };
  }
}
