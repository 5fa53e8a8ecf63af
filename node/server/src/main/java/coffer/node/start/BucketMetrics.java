package coffer.node.start;

import coffer.metrics.Metrics;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketUsage;
import coffer.store.bucket.BucketUsages;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * The metrics of what buckets contain: sums, and the largest buckets by name if the operator wants
 * that. Everybody who reaches the port can read them. There are none until everything is counted.
 */
final class BucketMetrics {
  /** No bucket has such a name. */
  private static final String OTHERS = "(others)";

  private BucketMetrics() {}

  /**
   * @param zone of this node and of the directory buckets that it knows
   * @param named number of buckets whose names are shown
   */
  static void register(Metrics metrics, BucketUsages usages, String zone, int named) {
    metrics.gauge("coffer_buckets", "Buckets.", "kind", "zone", byKind(usages, zone, bucket -> 1));
    metrics.gauge(
        "coffer_objects",
        "Objects, older versions and delete markers.",
        "kind",
        "zone",
        byKind(usages, zone, BucketUsage::objects));
    metrics.gauge(
        "coffer_objects_bytes",
        "Bytes of objects and older versions, before encryption and replication.",
        "kind",
        "zone",
        byKind(usages, zone, BucketUsage::bytes));
    if (named > 0) {
      metrics.gauge(
          "coffer_bucket_objects",
          "Objects, older versions and delete markers of the largest buckets.",
          "bucket",
          () -> largest(counted(usages), named, BucketUsage::objects));
      metrics.gauge(
          "coffer_bucket_bytes",
          "Bytes of objects and older versions in the largest buckets.",
          "bucket",
          () -> largest(counted(usages), named, BucketUsage::bytes));
    }
  }

  private static List<BucketUsage> counted(BucketUsages usages) {
    return usages.complete() ? usages.all() : List.of();
  }

  /** Sums for each kind of bucket; general purpose buckets belong to no zone. */
  private static Supplier<Map<List<String>, Long>> byKind(
      BucketUsages usages, String zone, ToLongFunction<BucketUsage> value) {
    return () -> {
      var sums = new HashMap<List<String>, Long>();
      if (usages.complete()) {
        var all = usages.all();
        for (var kind : BucketKind.values()) {
          if (usages.includes(kind)) {
            long sum = all.stream().filter(bucket -> bucket.kind() == kind).mapToLong(value).sum();
            sums.put(List.of(Metrics.label(kind), kind == BucketKind.DIRECTORY ? zone : ""), sum);
          }
        }
      }
      return sums;
    };
  }

  /** The values of the largest buckets, and the sum of all others if there are any. */
  static Map<String, Long> largest(
      List<BucketUsage> buckets, int named, ToLongFunction<BucketUsage> value) {
    var sorted =
        buckets.stream()
            .sorted(
                Comparator.comparingLong(BucketUsage::bytes)
                    .thenComparingLong(BucketUsage::objects)
                    .reversed()
                    .thenComparing(BucketUsage::bucket))
            .toList();
    var values = new LinkedHashMap<String, Long>();
    for (int at = 0; at < sorted.size(); at++) {
      var bucket = sorted.get(at);
      values.merge(at < named ? bucket.bucket() : OTHERS, value.applyAsLong(bucket), Long::sum);
    }
    return values;
  }
}
