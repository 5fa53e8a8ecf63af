package coffer.metrics;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.SummaryWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Quantiles;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.function.ToLongFunction;

/**
 * The metrics of the Java process, with the names that Prometheus' own instrumentation gives them,
 * so that common dashboards show them. The platform beans, which take long to load, are first used
 * by a scrape.
 */
final class ProcessMetrics {
  private ProcessMetrics() {}

  static void register(PrometheusRegistry registry) {
    memory(registry, "jvm_memory_used_bytes", "Memory in use.", MemoryUsage::getUsed);
    memory(registry, "jvm_memory_committed_bytes", "Memory committed.", MemoryUsage::getCommitted);
    memory(
        registry,
        "jvm_memory_max_bytes",
        "Memory limit; -1 if there is none.",
        MemoryUsage::getMax);
    pools(
        registry,
        "jvm_buffer_pool_used_bytes",
        "Memory of buffers outside the heap.",
        BufferPoolMXBean::getMemoryUsed);
    pools(
        registry,
        "jvm_buffer_pool_used_buffers",
        "Buffers outside the heap.",
        BufferPoolMXBean::getCount);
    SummaryWithCallback.builder()
        .name("jvm_gc_collection_seconds")
        .help("Time spent in garbage collections.")
        .labelNames("gc")
        .callback(
            series ->
                ManagementFactory.getGarbageCollectorMXBeans()
                    .forEach(
                        gc ->
                            series.call(
                                gc.getCollectionCount(),
                                gc.getCollectionTime() / 1e3,
                                Quantiles.EMPTY,
                                gc.getName())))
        .register(registry);
    GaugeWithCallback.builder()
        .name("jvm_threads_current")
        .help("Platform threads.")
        .callback(series -> series.call(ManagementFactory.getThreadMXBean().getThreadCount()))
        .register(registry);
    CounterWithCallback.builder()
        .name("process_cpu_seconds_total")
        .help("User and system CPU time.")
        .callback(
            series ->
                ProcessHandle.current()
                    .info()
                    .totalCpuDuration()
                    .ifPresent(time -> series.call(time.toMillis() / 1e3)))
        .register(registry);
    GaugeWithCallback.builder()
        .name("process_start_time_seconds")
        .help("Start time of the process, in seconds since the Unix epoch.")
        .callback(
            series ->
                ProcessHandle.current()
                    .info()
                    .startInstant()
                    .ifPresent(start -> series.call(start.toEpochMilli() / 1e3)))
        .register(registry);
  }

  private static void memory(
      PrometheusRegistry registry, String name, String help, ToLongFunction<MemoryUsage> value) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames("area")
        .callback(
            series -> {
              var memory = ManagementFactory.getMemoryMXBean();
              series.call((double) value.applyAsLong(memory.getHeapMemoryUsage()), "heap");
              series.call((double) value.applyAsLong(memory.getNonHeapMemoryUsage()), "nonheap");
            })
        .register(registry);
  }

  private static void pools(
      PrometheusRegistry registry,
      String name,
      String help,
      ToLongFunction<BufferPoolMXBean> value) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames("pool")
        .callback(
            series ->
                ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)
                    .forEach(pool -> series.call((double) value.applyAsLong(pool), pool.getName())))
        .register(registry);
  }
}
