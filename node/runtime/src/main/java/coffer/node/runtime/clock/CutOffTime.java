package coffer.node.runtime.clock;

import coffer.node.runtime.mark.TwoSlotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The time since the region last confirmed this node's keys, and whether it is beyond a limit.
 *
 * <p>It advances with the machine's uptime, which nobody can set, and is stored in the file {@value
 * #FILE}. After a reboot, the wall clock tells how long the machine was off. If that clock is
 * behind, or the file is missing or damaged, the limit counts as passed.
 */
public final class CutOffTime {
  /** The pause between the calls of {@link #tick}. */
  public static final Duration TICK = Duration.ofSeconds(1);

  /**
   * A {@link TwoSlotFile} of that time, the wall clock and the uptime (all in ms), and the boot.
   */
  static final String FILE = "region-contact";

  private static final int NUMBERS = 4;
  private static final long STORE_MILLIS_MAX = 60_000;

  private final Path file;
  private final long limitMillis;
  private final Supplier<OptionalLong> confirmedNanos;
  private final Clock clock;
  private final Uptime uptime;
  private final LongSupplier nanoTime;

  private volatile long deadlineNanos;

  // For the thread that ticks.
  private OptionalLong seenNanos = OptionalLong.empty();
  private OptionalLong confirmedAtUptime;
  private OptionalLong storedAtUptime = OptionalLong.empty();
  private long tickedAtUptime;

  /**
   * @param confirmedNanos the last confirmation since the start, by {@link System#nanoTime}
   * @param clock the machine's wall clock
   */
  public CutOffTime(
      Path folder, Duration limit, Supplier<OptionalLong> confirmedNanos, Clock clock) {
    this(folder, limit, confirmedNanos, clock, new MachineUptime(), System::nanoTime);
  }

  CutOffTime(
      Path folder,
      Duration limit,
      Supplier<OptionalLong> confirmedNanos,
      Clock clock,
      Uptime uptime,
      LongSupplier nanoTime) {
    this.confirmedNanos = confirmedNanos;
    this.clock = clock;
    this.uptime = uptime;
    this.nanoTime = nanoTime;
    file = folder.resolve(FILE);
    limitMillis = limit.toMillis();
    tickedAtUptime = uptime.millis();
    confirmedAtUptime = read().map(this::confirmationIn).orElseGet(OptionalLong::empty);
    setDeadline();
  }

  private Optional<long[]> read() {
    try {
      return TwoSlotFile.numbersIn(Files.readAllBytes(file), NUMBERS);
    } catch (IOException absentOrUnreadable) {
      return Optional.empty();
    }
  }

  private OptionalLong confirmationIn(long[] stored) {
    long age = stored[0];
    long byClock = clock.millis() - stored[1];
    if (stored[3] == uptime.boot() && stored[2] <= tickedAtUptime) {
      return OptionalLong.of(stored[2] - age);
    }
    // The file was written before this boot, so at least the whole uptime has passed.
    return byClock < tickedAtUptime - NodeClock.APART_MAX.toMillis()
        ? OptionalLong.empty()
        : OptionalLong.of(tickedAtUptime - Math.max(byClock, tickedAtUptime) - age);
  }

  /** Whether the limit has passed. Never blocks. */
  public boolean isOver() {
    return nanoTime.getAsLong() - deadlineNanos >= 0;
  }

  /** Notes a new confirmation, and stores the time if that is due. Blocks; for one thread. */
  public void tick() throws IOException {
    boolean wasOver = isOver();
    var latest = confirmedNanos.get();
    boolean confirmed = latest.isPresent() && !latest.equals(seenNanos);
    if (confirmed) {
      // From the last tick, because the machine may have been suspended since.
      long age = Duration.ofNanos(nanoTime.getAsLong() - latest.getAsLong()).toMillis();
      confirmedAtUptime = OptionalLong.of(tickedAtUptime - age);
      seenNanos = latest;
    }
    tickedAtUptime = uptime.millis();
    setDeadline();
    boolean due =
        storedAtUptime.isEmpty()
            || tickedAtUptime - storedAtUptime.getAsLong()
                >= Math.min(STORE_MILLIS_MAX, limitMillis / 10);
    if (confirmedAtUptime.isPresent() && (due || (confirmed && wasOver))) {
      store(tickedAtUptime - confirmedAtUptime.getAsLong());
    }
  }

  private void setDeadline() {
    long left =
        confirmedAtUptime.isEmpty()
            ? 0
            : Math.max(0, limitMillis - (tickedAtUptime - confirmedAtUptime.getAsLong()));
    deadlineNanos = nanoTime.getAsLong() + Duration.ofMillis(left).toNanos();
  }

  private void store(long ageMillis) throws IOException {
    // Also after a failure, which would else be repeated every second. An old record is safe.
    storedAtUptime = OptionalLong.of(tickedAtUptime);
    try (var slots = TwoSlotFile.openOrReplace(file, NUMBERS)) {
      slots.write(ageMillis, clock.millis(), tickedAtUptime, uptime.boot());
      slots.force(true);
    }
  }
}
