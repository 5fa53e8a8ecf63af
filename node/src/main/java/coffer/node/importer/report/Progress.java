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
    double left =
        Math.max(
            left(all.versions - now.versions, versionRate), left(all.bytes - now.bytes, byteRate));
    return String.format(
        Locale.ROOT,
        "%,d of %,d versions, %s of %s; %s; %s",
        now.versions,
        Math.max(all.versions, now.versions),
        size(now.bytes),
        size(Math.max(all.bytes, now.bytes)),
        speed,
        versionRate + byteRate == 0 ? "waiting" : duration((long) Math.ceil(left)) + " left");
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
