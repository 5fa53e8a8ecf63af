package coffer.bench.turn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The number of flush requests that the disks of this machine have completed (Linux 5.5 and later),
 * from {@code /proc/diskstats}. Flushes that the kernel merged count once.
 */
public final class DiskFlushes {
  private static final Path DISKS = Path.of("/proc/diskstats");
  private static final int FLUSHES = 18;

  private DiskFlushes() {}

  /** NaN if the kernel does not tell. */
  public static double count() {
    double flushes = Double.NaN;
    try {
      for (var line : Files.readAllLines(DISKS)) {
        var fields = line.strip().split("\\s+");
        if (fields.length > FLUSHES) {
          flushes = (Double.isNaN(flushes) ? 0 : flushes) + Long.parseLong(fields[FLUSHES]);
        }
      }
      return flushes;
    } catch (IOException unknown) {
      return Double.NaN;
    }
  }
}
