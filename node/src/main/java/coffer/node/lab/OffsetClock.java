package coffer.node.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;

/**
 * The system clock plus an offset in milliseconds, which is read from a file and may change at any
 * time. Fault tests make clocks jump with it.
 */
final class OffsetClock extends Clock {
  private static final long RELOAD_NS = 50_000_000;

  private final Path file;
  private final Clock clock;
  private volatile long offsetMs;
  private volatile long loadedAt;

  OffsetClock(Path file, Clock clock) {
    this.file = file;
    this.clock = clock;
    load();
  }

  private void load() {
    loadedAt = System.nanoTime();
    try {
      offsetMs = Files.exists(file) ? Long.parseLong(Files.readString(file).strip()) : 0;
    } catch (IOException | NumberFormatException changing) {
      // The file is being written; the next read succeeds.
    }
  }

  @Override
  public Instant instant() {
    if (System.nanoTime() - loadedAt > RELOAD_NS) {
      load();
    }
    return clock.instant().plusMillis(offsetMs);
  }

  @Override
  public ZoneId getZone() {
    return clock.getZone();
  }

  @Override
  public Clock withZone(ZoneId zone) {
    return new OffsetClock(file, clock.withZone(zone));
  }
}
