package coffer.node.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Notices that a start is at work, by the bytes that its process reads and writes. A start may have
 * to read the whole index, as to finish a rotation of the root key, and would begin again if a
 * timeout ended it.
 */
final class StartProgress implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(20);

  /** For each interval. A node that only waits logs and asks its peers with far less. */
  static final long WORK_BYTES_MIN = 1 << 20;

  private final LongSupplier bytes;
  private final Runnable working;
  private final Thread thread =
      Thread.ofPlatform().daemon().name("coffer-start-progress").unstarted(this::watch);
  private long before;

  StartProgress(LongSupplier bytes, Runnable working) {
    this.bytes = bytes;
    this.working = working;
  }

  /** Asks systemd for more time whenever this process has done some work, until it is closed. */
  static StartProgress reportedTo(SystemdNotifier systemd) {
    var progress = new StartProgress(StartProgress::bytesOfThisProcess, systemd::stillStarting);
    if (systemd.isPresent()) {
      progress.thread.start();
    }
    return progress;
  }

  private void watch() {
    try {
      while (true) {
        Thread.sleep(INTERVAL);
        look();
      }
    } catch (InterruptedException closed) {
      // The start has ended.
    }
  }

  void look() {
    long now = bytes.getAsLong();
    if (now - before >= WORK_BYTES_MIN) {
      working.run();
    }
    before = now;
  }

  /** Returns 0 if the kernel does not count them. */
  static long bytesOfThisProcess() {
    try {
      return Files.readAllLines(Path.of("/proc/self/io")).stream()
          .filter(line -> line.startsWith("rchar: ") || line.startsWith("wchar: "))
          .mapToLong(line -> Long.parseLong(line.substring("rchar: ".length())))
          .sum();
    } catch (IOException notCounted) {
      return 0;
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
