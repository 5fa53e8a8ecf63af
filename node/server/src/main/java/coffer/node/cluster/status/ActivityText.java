package coffer.node.cluster.status;

import coffer.node.cluster.report.Activity;
import coffer.node.runtime.Count;
import coffer.node.runtime.clock.DurationText;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Background work and its rates and sizes as text for a terminal. */
public final class ActivityText {
  private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB", "PiB"};

  private ActivityText() {}

  public static String of(Activity work) {
    var facts =
        Stream.of(
                Optional.ofNullable(work.percent()).map(percent -> percent + " %"),
                Optional.ofNullable(work.blobsDone())
                    .map(blobs -> Count.of(blobs, "blob", "blobs") + " done"),
                Optional.ofNullable(work.bytesPerSecond()).map(ActivityText::rate),
                Optional.ofNullable(work.secondsLeft()).map(ActivityText::left))
            .flatMap(Optional::stream)
            .collect(Collectors.joining(", "));
    return work.work() + ": " + (facts.isEmpty() ? "in progress" : facts);
  }

  private static String left(long seconds) {
    return "about "
        + (seconds < 120 ? seconds + " s" : DurationText.text(seconds * 1000))
        + " left";
  }

  /** For example {@code 1.5 MiB/s}. */
  public static String rate(long bytesPerSecond) {
    return size(bytesPerSecond) + "/s";
  }

  /** For example {@code 1.5 MiB}. */
  public static String size(long bytes) {
    double value = (double) bytes;
    int unit = 0;
    while (value >= 1024 && unit < UNITS.length - 1) {
      value /= 1024;
      unit++;
    }
    return String.format(Locale.ROOT, "%.1f", value).replace(".0", "") + " " + UNITS[unit];
  }
}
