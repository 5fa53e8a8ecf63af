package coffer.lab.agent;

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

  /** Returns the lead at a real time. */
  public Duration at(Instant real) {
    var last = leads.floorEntry(real.getEpochSecond());
    return last == null ? Duration.ZERO : Duration.ofMillis(last.getValue());
  }

  public Duration present() {
    return at(Instant.MAX);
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

  /** Replaces a file with them in one step. */
  public void write(Path file) throws IOException {
    var lines = leads.entrySet().stream().map(one -> one.getKey() + " " + one.getValue()).toList();
    var aside = Files.write(file.resolveSibling(file.getFileName() + ".new"), lines);
    Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE);
  }

  static ClockAdvances read(Path file) throws IOException {
    var leads = new TreeMap<Long, Long>();
    if (Files.exists(file)) {
      for (var line : Files.readAllLines(file)) {
        var words = line.split(" ", -1);
        leads.put(Long.parseLong(words[0]), Long.parseLong(words[1]));
      }
    }
    return new ClockAdvances(leads);
  }
}
