package coffer.node.object.lifecycle;

import coffer.metrics.Metrics;
import java.util.concurrent.atomic.LongAdder;

/** The metrics of lifecycle rules on this node. For any thread. */
final class LifecycleProgress {
  private final LongAdder examined = new LongAdder();
  private final LongAdder deleted = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private volatile int unfinished;

  LifecycleProgress(Metrics metrics) {
    metrics.counter(
        "coffer_lifecycle_examined_total",
        "Objects, versions and uploads that this node has evaluated against lifecycle rules.",
        examined::sum);
    metrics.counter(
        "coffer_lifecycle_deleted_total",
        "Objects, versions and uploads that lifecycle rules have expired on this node.",
        deleted::sum);
    metrics.counter(
        "coffer_lifecycle_failed_total",
        "Deletions by lifecycle rules that failed, and are left for the next pass.",
        failed::sum);
    metrics.gauge(
        "coffer_lifecycle_unfinished_buckets",
        "Buckets in which this node has a lifecycle pass in progress.",
        () -> unfinished);
  }

  void examined(int entries) {
    examined.add(entries);
  }

  void deleted() {
    deleted.increment();
  }

  void failed(int deletions) {
    failed.add(deletions);
  }

  void unfinished(int buckets) {
    unfinished = buckets;
  }
}
