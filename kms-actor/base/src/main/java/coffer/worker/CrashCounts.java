package coffer.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import coffer.stage.Reason;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the attempts at background work during which this process ended, so that work that ends
 * its node is not resumed for ever. A count is the length of a file, which is one more while an
 * attempt lasts. A replicated row would make every node flush, and these files are not flushed,
 * since they only have to outlive the process. If they cannot be written, work goes on uncounted.
 * Thread-safe, with one attempt at a work at a time; blocks.
 */
public final class CrashCounts implements AutoCloseable {
  /** Work is suspended after so many crashes without progress. */
  public static final int CRASHES_MAX = 5;

  /** One crash can have any cause. After so many, the work waits before it goes on. */
  static final int SUSPECT = 2;

  /** The longest such wait, and the time by which resumed work has usually ended its node. */
  public static final Duration TRIAL = Duration.ofMinutes(1);

  /** The time from the last attempt until suspended work gets one more attempt. */
  static final Duration SUSPENSION = Duration.ofDays(1);

  /** An older count is of work that no longer exists, or that another node does. */
  static final Duration AGE_MAX = Duration.ofDays(7);

  private static final Logger LOG = LoggerFactory.getLogger(CrashCounts.class);

  private final Path folder;
  private final InstantSource clock;

  // Guarded by this.
  private final Set<Attempt> running = new HashSet<>();
  private final Map<File, Instant> waitingSince = new HashMap<>();
  private boolean closed;

  /** Counts as a crash until it is closed. Only the first note of progress writes anything. */
  public final class Attempt implements AutoCloseable {
    private final File file;
    private final Instant begun = clock.instant();
    private volatile boolean suspected;

    private Attempt(File file, boolean suspected) {
      this.file = file;
      this.suspected = suspected;
    }

    /** Forgets the crashes, since a restart would not repeat what the work was resumed with. */
    public void progressed() {
      if (suspected) {
        suspected = false;
        forget(this);
      }
    }

    /**
     * Notes that some piece of the work has ended, even with an error. That counts as progress
     * after {@link #TRIAL}; until then, another piece may be about to end the node again.
     */
    public void outlived() {
      if (suspected && hasPassed(TRIAL, begun)) {
        progressed();
      }
    }

    @Override
    public void close() {
      end(this);
    }
  }

  /**
   * @param folder is created with the first attempt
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
   * Begins an attempt, which may last as long as the process.
   *
   * @param work identifies the work and its configuration
   * @param subject names the work for the operator
   * @throws DeferredException if the work must wait, or is suspended
   */
  public synchronized Attempt begin(String work, String subject) {
    var file = file(work);
    long crashes = file.length();
    if (crashes >= CRASHES_MAX && isWithin(SUSPENSION, file)) {
      throw deferred(subject + " is suspended for a day", crashes, true);
    }
    if (crashes >= SUSPECT
        && !hasPassed(
            pause(file, crashes), waitingSince.computeIfAbsent(file, _ -> clock.instant()))) {
      throw deferred(subject + " waits up to a minute", crashes, false);
    }
    var attempt = new Attempt(file, crashes > 0);
    if (!closed && write(file, crashes + 1)) {
      running.add(attempt);
    }
    return attempt;
  }

  /** Runs a task whose only progress is its success. Throws as {@link #begin} does. */
  public <T> T run(String work, String subject, Callable<T> task) throws Exception {
    try (var attempt = begin(work, subject)) {
      var result = task.call();
      attempt.progressed();
      return result;
    }
  }

  /** For an orderly stop, which is no crash even if attempts outlast it. */
  @Override
  public synchronized void close() {
    Set.copyOf(running).forEach(this::end);
    closed = true;
  }

  private static DeferredException deferred(String what, long crashes, boolean suspended) {
    return new DeferredException(
        "%s: its node ended abruptly %d times in a row while it worked on it"
            .formatted(what, crashes),
        suspended);
  }

  /**
   * The wait of a suspect. It differs between works and between starts, so that those that only ran
   * beside the cause of the crashes get on without it.
   */
  private static Duration pause(File file, long crashes) {
    var random = new SplittableRandom(file.getName().hashCode() + crashes);
    return Duration.ofMillis(random.nextLong(TRIAL.toMillis()));
  }

  private synchronized void forget(Attempt attempt) {
    if (running.contains(attempt)) {
      waitingSince.remove(attempt.file);
      write(attempt.file, 1);
    }
  }

  private synchronized void end(Attempt attempt) {
    if (running.remove(attempt)) {
      // Work that has outlived its attempt after a suspension goes on until the next crash.
      write(attempt.file, Math.min(attempt.file.length(), CRASHES_MAX) - 1);
    }
  }

  /** A clock that was set back ends a wait too. */
  private boolean hasPassed(Duration time, Instant since) {
    return Duration.between(since, clock.instant()).abs().compareTo(time) >= 0;
  }

  private boolean isWithin(Duration time, File file) {
    return !hasPassed(time, Instant.ofEpochMilli(file.lastModified()));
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
