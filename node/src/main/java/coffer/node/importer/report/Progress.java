package coffer.node.importer.report;

import static coffer.node.cluster.status.ActivityText.size;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** How much of the source has been dealt with, and how long the rest will take. */
public final class Progress {
  /** The speed is that of so many of the last lines: a resumed run begins fast and slows down. */
  private static final int SAMPLES = 12;

  /** If the times by versions and by bytes differ more, the last versions are unlike the rest. */
  private static final int DISAGREEMENT_MAX = 100;

  private final LongAdder versions = new LongAdder();
  private final LongAdder bytes = new LongAdder();
  private final LongAdder moved = new LongAdder();
  private final Deque<Sample> samples = new ArrayDeque<>();
  private volatile @Nullable Sample total;

  private record Sample(long nanos, long versions, long bytes, long moved) {}

  public Progress(long startNanos) {
    samples.add(new Sample(startNanos, 0, 0, 0));
  }

  /** Versions and bytes that need no more work, whether they were copied or not. */
  public void done(long moreVersions, long moreBytes) {
    versions.add(moreVersions);
    bytes.add(moreBytes);
  }

  /** Bytes that were read from the source. */
  public void moved(long more) {
    moved.add(more);
  }

  /** The size of the source, once it has been counted. */
  public void total(long allVersions, long allBytes) {
    total = new Sample(0, allVersions, allBytes, 0);
  }

  /** The line to show at that time. For one thread. */
  public String line(long nanos) {
    var now = new Sample(nanos, versions.sum(), bytes.sum(), moved.sum());
    var before = samples.size() < SAMPLES ? samples.element() : samples.remove();
    samples.add(now);
    double seconds = Math.max(1, nanos - before.nanos) / 1e9;
    double versionRate = (now.versions - before.versions) / seconds;
    double byteRate = (now.bytes - before.bytes) / seconds;
    var speed =
        String.format(
            Locale.ROOT,
            "%,.0f versions/s, %s/s",
            versionRate,
            size((long) ((now.moved - before.moved) / seconds)));
    var all = total;
    if (all == null) {
      return String.format(
          Locale.ROOT,
          "%,d versions, %s; %s; counting the rest",
          now.versions,
          size(now.bytes),
          speed);
    }
    return String.format(
        Locale.ROOT,
        "%,d of %,d versions, %s of %s; %s; %s",
        now.versions,
        Math.max(all.versions, now.versions),
        size(now.bytes),
        size(Math.max(all.bytes, now.bytes)),
        speed,
        estimate(all.versions - now.versions, versionRate, all.bytes - now.bytes, byteRate));
  }

  private static String estimate(long versions, double versionRate, long bytes, double byteRate) {
    if (versionRate + byteRate == 0) {
      return "waiting";
    }
    double longer = Math.max(left(versions, versionRate), left(bytes, byteRate));
    double shorter = Math.min(left(versions, versionRate), left(bytes, byteRate));
    return (bytes > 0 && byteRate == 0) || (shorter > 0 && longer > shorter * DISAGREEMENT_MAX)
        ? "time left unknown"
        : duration((long) Math.ceil(longer)) + " left";
  }

  private static double left(long rest, double rate) {
    return rest <= 0 || rate == 0 ? 0 : rest / rate;
  }

  public static String duration(long seconds) {
    return seconds < 120
        ? seconds + " s"
        : seconds < 7200
            ? seconds / 60 + " min"
            : seconds / 3600 + " h " + seconds / 60 % 60 + " min";
  }
}
