package coffer.node.rekey;

import coffer.node.cluster.status.ActivityText;
import coffer.node.rekey.RekeyEvent.Kind;
import java.time.Duration;

/** Sums up the re-encrypted versions, and reports the sum every few seconds. For one thread. */
final class Progress {
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private final Reporter reporter;
  private long done;
  private long doneBytes;
  private long total;
  private long totalBytes;
  private long reportedNanos = System.nanoTime() - INTERVAL.toNanos();

  Progress(Reporter reporter) {
    this.reporter = reporter;
  }

  void expect(Findings left) {
    total = done + left.dependents();
    totalBytes = doneBytes + left.bytes();
  }

  void add(RekeyEvent event) {
    done += event.count();
    doneBytes += event.bytes();
    if (total > 0 && System.nanoTime() - reportedNanos >= INTERVAL.toNanos()) {
      report();
    }
  }

  void report() {
    reportedNanos = System.nanoTime();
    var message =
        "re-encrypted %d of %d versions and uploads, %s of %s"
            .formatted(
                done,
                Math.max(done, total),
                ActivityText.size(doneBytes),
                ActivityText.size(Math.max(doneBytes, totalBytes)));
    reporter.send(new RekeyEvent(Kind.PROGRESS, message, done, doneBytes));
  }
}
