package coffer.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import coffer.kms.stage.Reason;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the steps of background work during which this process ended, so that work that ends its
 * node is not resumed for ever. A count is the length of a file, which is one more while a step
 * runs. Steps are too frequent for a replicated row, and the files are not flushed, since they only
 * have to outlive the process. If they cannot be written, work goes on uncounted. Thread-safe, with
 * one step of a work at a time; blocks.
 */
public final class CrashCounts implements AutoCloseable {
  /** Work is suspended after so many crashes without progress. */
  public static final int CRASHES_MAX = 5;

  /** The time from the last crash until suspended work gets one more attempt. */
  static final Duration SUSPENSION = Duration.ofDays(1);

  /** An older count is of work that no longer exists, or that another node does. */
  static final Duration AGE_MAX = Duration.ofDays(7);

  private static final Logger LOG = LoggerFactory.getLogger(CrashCounts.class);

  private final Path folder;
  private final InstantSource clock;

  // Guarded by this.
  private final Set<File> running = new HashSet<>();
  private boolean closed;

  /**
   * @param folder is created with the first step
   */
  public CrashCounts(Path folder, InstantSource clock) {
    this.folder = folder;
    this.clock = clock;
    var files = folder.toFile().listFiles(file -> !isWithin(AGE_MAX, file));
    if (files != null) {
      for (var old : files) {
        write(old, 0);
      }
    }
  }

  /**
   * Takes a step of some work.
   *
   * @param work identifies the work and its configuration
   * @param subject names the work for the operator
   * @throws IllegalStateException if the work is suspended
   */
  public <T> T step(String work, String subject, Supplier<T> step) {
    var file = file(work);
    begin(file, subject);
    try {
      return step.get();
    } finally {
      end(file);
    }
  }

  /** Forgets the crashes of work that has ended, or has saved how far it has come. */
  public synchronized void progressed(String work) {
    var file = file(work);
    int count = running.contains(file) ? 1 : 0;
    if (file.length() > count) {
      write(file, count);
    }
  }

  /** For an orderly stop, which is no crash even if steps outlast it. */
  @Override
  public synchronized void close() {
    Set.copyOf(running).forEach(this::end);
    closed = true;
  }

  private synchronized void begin(File file, String subject) {
    long crashes = file.length();
    if (crashes >= CRASHES_MAX && isWithin(SUSPENSION, file)) {
      throw new IllegalStateException(
          ("%s is suspended for a day, or until its configuration changes: this node ended"
                  + " abruptly %d times in a row while it worked on it")
              .formatted(subject, crashes));
    }
    if (!closed && write(file, crashes + 1)) {
      running.add(file);
    }
  }

  private synchronized void end(File file) {
    if (running.remove(file)) {
      // Work that has outlived its attempt after a suspension goes on until the next crash.
      write(file, Math.min(file.length(), CRASHES_MAX) - 1);
    }
  }

  private boolean isWithin(Duration time, File file) {
    return Math.abs(clock.millis() - file.lastModified()) < time.toMillis();
  }

  private File file(String work) {
    return folder.resolve(UUID.nameUUIDFromBytes(work.getBytes(UTF_8)).toString()).toFile();
  }

  /** Uses no channel, which the interrupt of a stop would close. */
  private boolean write(File file, long count) {
    try {
      if (count <= 0) {
        Files.deleteIfExists(file.toPath());
        return true;
      }
      if (!Files.isDirectory(folder)) {
        Files.createDirectory(folder);
      }
      try (var open = new RandomAccessFile(file, "rw")) {
        open.setLength(count);
      }
      return true;
    } catch (IOException failed) {
      LOG.debug("cannot count crashes in {}: {}", folder, Reason.of(failed));
      return false;
    }
  }
}
