package coffer.node.cluster.health;

import coffer.metrics.Metrics;
import coffer.node.cluster.report.DiskRoom;
import coffer.node.cluster.report.DriveReport;
import coffer.node.storage.drive.DriveStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The drives of a node as metrics. They are labelled by folder, so that the series go on after a
 * replacement. What is not known of a drive that is out of service has no series.
 */
public final class DriveMetrics {
  private static final String LABEL = "drive";

  private final Supplier<List<DriveStatus>> drives;

  private DriveMetrics(Supplier<List<DriveStatus>> drives) {
    this.drives = drives;
  }

  /**
   * @param drives must not block
   */
  public static void register(Metrics metrics, Supplier<List<DriveStatus>> drives) {
    var of = new DriveMetrics(drives);
    Predicate<DriveReport> all = drive -> true;
    Predicate<DriveReport> present = drive -> !drive.outOfService();
    metrics.gauge(
        "coffer_disk_bytes",
        "Size of the drives that are in service and not being drained.",
        () -> DiskRoom.of(drives.get()).bytes());
    metrics.gauge(
        "coffer_disk_free_bytes",
        "Free bytes on the drives that are in service and not being drained.",
        () -> DiskRoom.of(drives.get()).freeBytes());
    metrics.gauge(
        "coffer_drive_state", "Whether the drive is in this state.", LABEL, "state", of::states);
    metrics.gauge(
        "coffer_drive_bytes",
        "Size of the drive's file system.",
        LABEL,
        of.series(all, DriveReport::bytes));
    metrics.gauge(
        "coffer_drive_free_bytes",
        "Free bytes on the drive's file system.",
        LABEL,
        of.series(present, DriveReport::freeBytes));
    metrics.gauge(
        "coffer_drive_stored_bytes",
        "Bytes of the copies and shards on the drive.",
        LABEL,
        of.series(present, DriveReport::storedBytes));
    metrics.gauge(
        "coffer_drive_pieces",
        "Copies and shards on the drive.",
        LABEL,
        of.series(present, DriveReport::pieces));
    metrics.counter(
        "coffer_drive_errors_total",
        "Calls to the drive that failed with an I/O error.",
        LABEL,
        of.series(all, DriveReport::errors));
  }

  private Stream<DriveReport> reports() {
    return drives.get().stream().map(DriveReport::of);
  }

  private Supplier<Map<String, Long>> series(
      Predicate<DriveReport> known, ToLongFunction<DriveReport> value) {
    return () ->
        reports()
            .filter(known)
            .collect(Collectors.toMap(DriveReport::name, value::applyAsLong, Math::max));
  }

  private Map<List<String>, Long> states() {
    var series = new HashMap<List<String>, Long>();
    for (var drive : reports().toList()) {
      for (var state : DriveStatus.State.values()) {
        series.merge(List.of(drive.name(), state.label()), drive.is(state) ? 1L : 0L, Math::max);
      }
    }
    return series;
  }
}
