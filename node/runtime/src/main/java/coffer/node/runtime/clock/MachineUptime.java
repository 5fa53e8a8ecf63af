package coffer.node.runtime.clock;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * The uptime of this machine as reported by Linux, which includes time while the machine is
 * suspended or this process is not running. On other systems it is the JVM's monotonic clock since
 * the start of the process.
 */
final class MachineUptime implements Uptime {
  private static final Path UPTIME = Path.of("/proc/uptime");
  private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** For so long the monotonic clock stands in for the file, since every report of a peer asks. */
  private static final long UNREAD_MILLIS_MAX = 500;

  private final OptionalLong bootId = bootId();
  private final long boot = bootId.orElseGet(() -> new SecureRandom().nextLong());
  private long millis;
  private long nanos = System.nanoTime();
  private long unreadMillis = UNREAD_MILLIS_MAX;

  @Override
  public long boot() {
    return boot;
  }

  @Override
  public synchronized long millis() {
    long elapsed = (System.nanoTime() - nanos) / NANOS_PER_MILLI;
    nanos += elapsed * NANOS_PER_MILLI;
    unreadMillis += elapsed;
    if (unreadMillis < UNREAD_MILLIS_MAX) {
      millis += elapsed;
    } else {
      unreadMillis = 0;
      millis = Math.max(millis, readUptime().orElse(millis + elapsed));
    }
    return millis;
  }

  /** Empty also when the file cannot be opened at the moment. */
  private OptionalLong readUptime() {
    if (bootId.isEmpty()) {
      return OptionalLong.empty();
    }
    try {
      var text = Files.readString(UPTIME);
      return OptionalLong.of(
          (long) (Double.parseDouble(text.substring(0, text.indexOf(' '))) * 1e3));
    } catch (IOException | RuntimeException unavailable) {
      return OptionalLong.empty();
    }
  }

  private static OptionalLong bootId() {
    try {
      var id = UUID.fromString(Files.readString(BOOT).strip());
      return OptionalLong.of(id.getMostSignificantBits() ^ id.getLeastSignificantBits());
    } catch (IOException | RuntimeException unavailable) {
      return OptionalLong.empty();
    }
  }
}
