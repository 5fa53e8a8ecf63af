package coffer.node.cluster.health;

import coffer.node.cluster.report.Activity;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Throttle;
import coffer.node.runtime.pace.Work;
import coffer.node.storage.repair.Healing;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The progress of a repair, and its time left at the rate of the last minute. */
final class RepairEstimate {
  /** Long enough to cover the seconds in which all work keeps to its floor. */
  private static final long SPAN_NS = TimeUnit.MINUTES.toNanos(1);

  private final Deque<Sample> samples = new ArrayDeque<>();

  /** A number of blobs, with their length. */
  record Blobs(long count, long bytes) {
    /** Tiny blobs take their time, too. */
    long weight() {
      return bytes + count * Throttle.STEP_BYTES_MIN;
    }
  }

  private record Sample(long nanos, long done) {}

  Optional<Activity> next(Healing healing, Pacing pacing) {
    var backlog = healing.backlog();
    return next(
        new Blobs(backlog.blobsDone(), backlog.bytesDone()),
        new Blobs(backlog.blobsLeft(), backlog.bytesLeft()),
        pacing.speed(Work.REPAIR).actual(),
        System.nanoTime());
  }

  /** Tells the time left if it was called within the last minute; empty while nothing is left. */
  synchronized Optional<Activity> next(Blobs done, Blobs left, long bytesPerSecond, long nanos) {
    if (left.count() == 0 || (!samples.isEmpty() && done.weight() < samples.getLast().done())) {
      samples.clear();
    }
    if (left.count() == 0) {
      return Optional.empty();
    }
    samples.addLast(new Sample(nanos, done.weight()));
    while (nanos - samples.getFirst().nanos() > SPAN_NS) {
      samples.removeFirst();
    }
    long gained = done.weight() - samples.getFirst().done();
    double seconds = (nanos - samples.getFirst().nanos()) / 1e9;
    return Optional.of(
        new Activity(
            Activity.Kind.REPAIR.label(),
            (int) (100.0 * done.weight() / (done.weight() + left.weight())),
            gained == 0 ? null : (long) Math.ceil(seconds * left.weight() / gained),
            bytesPerSecond,
            done.count()));
  }
}
