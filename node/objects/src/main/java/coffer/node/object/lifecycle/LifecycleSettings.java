package coffer.node.object.lifecycle;

import java.time.Duration;

/**
 * The intervals of lifecycle processing and garbage collection.
 *
 * @param interval between two runs of the lifecycle rules
 * @param day length of a day in lifecycle rules; below 24 hours for tests only
 * @param garbageInterval between two runs of the garbage collection
 * @param garbageGrace how long deleted objects keep their blobs, for reads in progress
 * @param quarantine how long blobs that no row names are kept, in running time of the node
 */
public record LifecycleSettings(
    Duration interval,
    Duration day,
    Duration garbageInterval,
    Duration garbageGrace,
    Duration quarantine) {
  /** Whether rules expire objects sooner than their days say. */
  public boolean dayIsShortened() {
    return day.compareTo(Duration.ofDays(1)) < 0;
  }
}
