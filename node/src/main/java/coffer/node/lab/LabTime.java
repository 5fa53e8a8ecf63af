package coffer.node.lab;

import coffer.store.ClockLead;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The lead of a lab's time over the real time. A presigned URL has the real time of its signing,
 * and ages by the advances after it, so the lab keeps all of them in a file. Each line has a second
 * since 1970, and the milliseconds of lead from then on. Safe for use by several threads.
 */
final class LabTime implements ClockLead {
  private static final Duration BEYOND_ALL_RETENTION = Duration.ofDays(366L * 10_000);

  private final Path file;

  /** One reading of the file at a time, so that an older one never replaces a newer. */
  private final ReentrantLock reading = new ReentrantLock();

  private volatile NavigableMap<Long, Long> leads = new TreeMap<>();
  private volatile boolean retentionEnded;

  LabTime(Path file) {
    this.file = file;
  }

  @Override
  public Duration at(Instant real) {
    var last = leads.floorEntry(real.getEpochSecond());
    return last == null ? Duration.ZERO : Duration.ofMillis(last.getValue());
  }

  /** The time by which the index ends retention. */
  Instant ofRetention(Instant trusted) {
    return retentionEnded ? trusted.plus(BEYOND_ALL_RETENTION) : trusted;
  }

  /** Makes all retention count as ended, until {@link #follow}. */
  void endRetention() {
    retentionEnded = true;
  }

  /** Reads the file again, and lets retention count. */
  void follow() throws IOException {
    retentionEnded = false;
    reading.lock();
    try {
      var read = new TreeMap<Long, Long>();
      for (var line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
        var words = line.split(" ", -1);
        read.put(Long.parseLong(words[0]), Long.parseLong(words[1]));
      }
      leads = read;
    } finally {
      reading.unlock();
    }
  }
}
