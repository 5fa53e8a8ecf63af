package coffer.node.backup.format;

import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.ProcessMark;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.UUID;

/**
 * A mark that a command works in a place of backups: a file in {@code running/} with its kind and
 * the time, renewed every minute. Backups and reads go on beside each other, a prune alone. A mark
 * that was not renewed for {@link #DEAD_AFTER} is that of a killed command, and so is at once one
 * whose {@link ProcessMark} says so.
 */
public final class PlaceLock implements AutoCloseable {
  public static final String FOLDER = "running";
  public static final Duration DEAD_AFTER = Duration.ofMinutes(15);
  private static final Duration RENEWAL = Duration.ofMinutes(1);

  private final BackupPlace place;
  private final Clock clock;
  private final String name;
  private final boolean exclusive;
  private volatile Optional<Worker> renewing = Optional.empty();
  private final Thread atExit = new Thread(this::giveUp, "coffer-unlock");
  private volatile Instant renewed = Instant.MIN;

  /** Whether others may have taken this command for dead at some time. */
  private volatile boolean lapsed;

  private PlaceLock(BackupPlace place, Clock clock, boolean exclusive) {
    this.place = place;
    this.clock = clock;
    this.exclusive = exclusive;
    // In the name, since earlier releases take a file with more than the time for a dead one's.
    var process = ProcessMark.of(ProcessHandle.current().pid());
    name = FOLDER + "/" + (exclusive ? "prune-" : "backup-") + UUID.randomUUID() + process;
  }

  /** For work that only adds files, or reads them. */
  public static PlaceLock shared(BackupPlace place, Clock clock) throws IOException {
    return take(new PlaceLock(place, clock, false));
  }

  /** As {@link #shared}, for work that only reads, which needs no permission to write. */
  public static PlaceLock readOnly(BackupPlace place, Clock clock) throws IOException {
    var lock = new PlaceLock(place, clock, false);
    try {
      lock.renew();
    } catch (IOException readOnly) {
      // Nobody deletes backups there either.
      lock.renewed = Instant.MAX;
      return lock;
    }
    return take(lock);
  }

  /** For work that deletes files which others may rely on. */
  public static PlaceLock exclusive(BackupPlace place, Clock clock) throws IOException {
    return take(new PlaceLock(place, clock, true));
  }

  /** Writes the mark first and looks then, so that of two commands at least one sees the other. */
  private static PlaceLock take(PlaceLock lock) throws IOException {
    try {
      lock.renew();
      lock.requireFree();
      // After a failure the next renewal is soon enough; requireHeld tells when none was.
      var worker = new Workers().every(RENEWAL, "renewing the lock", lock::renew);
      lock.renewing = Optional.of(worker.quietly());
      if (!lock.exclusive) {
        Runtime.getRuntime().addShutdownHook(lock.atExit);
      }
      return lock;
    } catch (IOException | RuntimeException refused) {
      try {
        lock.close();
      } catch (IOException left) {
        refused.addSuppressed(left);
      }
      throw refused;
    }
  }

  private void requireFree() throws IOException {
    for (var other : place.list(FOLDER).keySet()) {
      boolean excludes = exclusive || other.startsWith(FOLDER + "/prune-");
      if (!other.equals(name) && excludes && isAlive(other)) {
        throw new IOException(
            "another command "
                + (other.startsWith(FOLDER + "/prune-") ? "is deleting backups" : "works")
                + " in "
                + place
                + ": wait until it finishes. If it was killed, the lock "
                + other
                + " stays valid for "
                + DEAD_AFTER.toMinutes()
                + " minutes after its last update, or until you delete that file");
      }
    }
  }

  private boolean isAlive(String other) throws IOException {
    try (var in = place.read(other)) {
      var since = Instant.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8).strip());
      if (clock.instant().isBefore(since.plus(DEAD_AFTER)) && !ProcessMark.hasEnded(other)) {
        return true;
      }
    } catch (FileNotFoundException ended) {
      return false;
    } catch (DateTimeParseException damaged) {
      // Nobody renews it.
    }
    if (exclusive) {
      place.delete(other);
    }
    return false;
  }

  private void renew() throws IOException {
    var now = clock.instant();
    place.write(name, (now + "\n").getBytes(StandardCharsets.UTF_8));
    lapsed |= !renewed.equals(Instant.MIN) && isOverdue();
    renewed = now;
  }

  private boolean isOverdue() {
    return clock.instant().minus(DEAD_AFTER.dividedBy(2)).isAfter(renewed);
  }

  /** At SIGTERM or SIGINT, for commands on other machines. A prune goes on deleting until then. */
  private void giveUp() {
    lapsed = true;
    renewing.ifPresent(Worker::close);
    try {
      place.delete(name);
    } catch (IOException left) {
      // It ends by itself.
    }
  }

  /**
   * Checks that nobody can have taken this command for dead, as after a long sleep of the machine.
   */
  public void requireHeld() throws IOException {
    if (lapsed || isOverdue()) {
      throw new IOException(
          "this command was stalled for too long, and files that it needs in "
              + place
              + " may have been deleted: run it again");
    }
  }

  @Override
  public void close() throws IOException {
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException exiting) {
      // The hook runs.
    }
    renewing.ifPresent(Worker::stop);
    renewing.filter(worker -> !worker.awaitEnd(RENEWAL)).ifPresent(Worker::close);
    if (!renewed.equals(Instant.MAX)) {
      place.delete(name);
    }
  }
}
