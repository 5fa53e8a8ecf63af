package coffer.lab.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The leads that a lab's time has had over the real time. A presigned URL has the real time of its
 * signing, and ages by the advances after it. Immutable.
 */
public final class ClockAdvances {
  public static final ClockAdvances NONE = new ClockAdvances(new TreeMap<>());

  /** A URL from before so many advances counts as signed before the first. */
  private static final int KEPT_MAX = 1000;

  /** Milliseconds of lead, by the second since 1970 from which they count for signatures. */
  private final NavigableMap<Long, Long> leads;

  private ClockAdvances(NavigableMap<Long, Long> leads) {
    this.leads = leads;
  }

  public Duration present() {
    return leads.isEmpty() ? Duration.ZERO : Duration.ofMillis(leads.lastEntry().getValue());
  }

  /**
   * Returns these advances and one more.
   *
   * @param from a whole second of real time; signatures from then on were made after the advance
   */
  public ClockAdvances with(Duration advance, Instant from) {
    var next = new TreeMap<>(leads);
    long second = Math.max(from.getEpochSecond(), next.isEmpty() ? 0 : next.lastKey());
    next.put(second, present().plus(advance).toMillis());
    if (next.size() > KEPT_MAX) {
      next.pollFirstEntry();
    }
    return new ClockAdvances(next);
  }

  /** Replaces the file from which the nodes read them, in one step. */
  public void write(Path file) throws IOException {
    var lines = leads.entrySet().stream().map(one -> one.getKey() + " " + one.getValue()).toList();
    var aside = Files.write(file.resolveSibling(file.getFileName() + ".new"), lines);
    Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
