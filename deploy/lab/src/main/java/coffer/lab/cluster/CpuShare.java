package coffer.lab.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;

/**
 * A limit of the time for which a process runs. Like a container's CPU quota, it stops the process
 * for the rest of each period, but it needs no root. A shell sends the signals. It lets the process
 * go on when its input ends, so also if this JVM is killed.
 */
public final class CpuShare implements AutoCloseable {
  private static final double PERIOD_SECONDS = 0.2;

  /** The status of {@code read} is above 128 after a timeout, and 1 at the end of the input. */
  private static final String SCRIPT =
      """
      trap 'kill -CONT "$1"' EXIT
      lasts() { read -r -t "$1"; (($? > 128)); }
      while ((SECONDS < $4)) && kill -STOP "$1" && lasts "$2" && kill -CONT "$1" && lasts "$3"; do :; done
      """;

  private final Process shell;

  /**
   * Begins the limit.
   *
   * @param percent of the time in which the process runs, from 1 to 99
   * @param atMost after which the limit ends by itself
   */
  CpuShare(long pid, int percent, Duration atMost) throws IOException {
    if (percent < 1 || percent > 99) {
      throw new IllegalArgumentException("a share is from 1 to 99 percent, not " + percent);
    }
    var seconds = Long.toString(atMost.toSeconds());
    this.shell =
        new ProcessBuilder(
                "bash",
                "-c",
                SCRIPT,
                "cpu-share",
                pid + "",
                part(100 - percent),
                part(percent),
                seconds)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
  }

  private static String part(int percent) {
    return String.format(Locale.ROOT, "%.3f", PERIOD_SECONDS * percent / 100);
  }

  /** Whether the limit still holds. */
  public boolean holds() {
    return shell.isAlive();
  }

  /** Ends the limit, and waits until the process runs freely. */
  @Override
  public void close() throws IOException {
    shell.getOutputStream().close();
    shell.onExit().join();
  }
}
