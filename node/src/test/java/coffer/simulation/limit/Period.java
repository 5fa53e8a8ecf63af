package coffer.simulation.limit;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The times for which a node keeps something, or waits for somebody. Seeds shorten the constants
 * that are named here, and choose the settings. {@link PeriodPatches} notices when a period ends.
 */
public enum Period {
  GARBAGE_GRACE,
  OUT_AFTER,
  QUARANTINE,
  /** Its two minutes must be longer than any delay of a call. */
  REMEMBERED_CALL,
  /** Its five minutes end within the wait for free space. */
  HOLD_OF_BACKUP,
  REMEMBERED_COMPLETION("index/decision/GarbageDecisions.REMEMBERED", 90, 150),
  UNFINISHED_PIECE("storage/piece/ChunkHandler.IDLE", 30, 90),
  UNSTARTED_READ("object/hold/ReadHolds.START_MAX", 20, 50),
  HOLD_OF_READ("object/hold/ReadHolds.LIMIT", 35, 50),
  KEPT_CHECKPOINT("index/checkpoint/Sender.LEASE", 20, 60),
  AWAITED_NEWCOMER("cluster/layout/Observations.NEWCOMER_MAX", 15, 60);

  private final String constant;
  private final int secondsMin;
  private final int secondsMax;

  Period() {
    this("", 0, 0);
  }

  Period(String constant, int secondsMin, int secondsMax) {
    this.constant = constant;
    this.secondsMin = secondsMin;
    this.secondsMax = secondsMax;
  }

  /** The static fields, each as the internal name of its class, a dot and its own name. */
  public static List<String> fields() {
    return Stream.of(values()).flatMap(period -> period.field().stream()).toList();
  }

  public Optional<String> field() {
    return constant.isEmpty() ? Optional.empty() : Optional.of("coffer/node/" + constant);
  }

  /** Chooses a value for each period that has a {@link #field}. */
  public static Map<Period, Duration> shortened(RandomGenerator random) {
    var values = new EnumMap<Period, Duration>(Period.class);
    for (var period : values()) {
      if (period.field().isPresent()) {
        values.put(
            period, Duration.ofSeconds(random.nextInt(period.secondsMin, period.secondsMax)));
      }
    }
    return values;
  }

  public String label() {
    return "ended: " + name();
  }
}
