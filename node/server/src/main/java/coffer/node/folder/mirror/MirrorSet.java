package coffer.node.folder.mirror;

import coffer.node.folder.mirror.MirrorDrive.Use;
import coffer.node.folder.mirror.MirrorPlan.Stage;
import coffer.node.folder.mirror.Rosters.Seat;
import coffer.node.storage.drive.DriveGuard;
import coffer.node.storage.drive.DriveTimeouts;
import coffer.stage.Reason;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The mirrors of a running node, and the steps that bring them in line with its drives. A mirror
 * enters the roster after it is complete, and leaves it before it misses an entry. Used by one
 * thread, except for {@link #status}, {@link #erase} and {@link #sound}. Methods block, and throw
 * if no roster can be written.
 */
final class MirrorSet {
  private static final Logger LOG = LoggerFactory.getLogger(MirrorSet.class);

  private static final long POLL_NS = 2_000_000;

  private final Rosters rosters;
  private final DriveGuard guard;
  private final HomeWatch home;
  private final DriveTimeouts timeouts;
  private final Workers workers;
  private final Runnable onChange;
  private final Setbacks setbacks;
  private final Map<Path, Mirror> mirrors = new ConcurrentHashMap<>();

  /** Their threads may hang, and must end before the folder is touched again. */
  private final Map<Path, Mirror> discarded = new HashMap<>();

  /** Drives that are known to have nothing of an earlier mirror. */
  private final Set<Path> clean = ConcurrentHashMap.newKeySet();

  MirrorSet(
      Rosters rosters,
      DriveGuard guard,
      HomeWatch home,
      DriveTimeouts timeouts,
      Workers workers,
      Runnable onChange) {
    this.workers = workers;
    this.guard = guard;
    this.rosters = rosters;
    this.home = home;
    this.timeouts = timeouts;
    this.onChange = onChange;
    setbacks = new Setbacks(timeouts.look());
  }

  HomeWatch home() {
    return home;
  }

  private List<Seat> others() {
    return rosters.seats().stream().filter(seat -> !seat.equals(home.seat())).toList();
  }

  /** Continues the mirrors that are current; call before clients are served. */
  void resume() throws IOException {
    others().stream().filter(rosters::isCurrent).forEach(this::start);
    await(() -> !isBuilding(), timeouts.home());
    for (var mirror : List.copyOf(mirrors.values())) {
      if (!mirror.isReady()) {
        drop(mirror.seat(), mirror.failure().orElse("it does not answer"));
      }
    }
  }

  private void start(Seat seat) {
    var mirror = new Mirror(rosters, seat, home, timeouts, workers, onChange);
    mirrors.put(seat.path(), mirror);
    clean.remove(seat.path());
    mirror.start();
  }

  private static void await(BooleanSupplier done, Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!done.getAsBoolean() && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(POLL_NS);
    }
  }

  boolean isBuilding() {
    return mirrors.values().stream().anyMatch(each -> !each.isReady() && each.failure().isEmpty());
  }

  /** Takes the steps that are due; returns whether all mirrors are where they should be. */
  boolean adjust(List<MirrorDrive> drives, int wanted) throws IOException {
    var uses = new LinkedHashMap<Path, Use>();
    drives.forEach(drive -> uses.put(drive.path(), drive.use()));
    discarded.values().removeIf(Mirror::isStopped);
    dropFailed(uses);
    var serving =
        drives.stream()
            .filter(drive -> drive.use() == Use.SERVING && !drive.path().equals(home.seat().path()))
            .toList();
    setbacks.keepOnly(uses.keySet().stream().filter(path -> uses.get(path) != Use.OUT).toList());
    serving.forEach(this::admit);
    // One that was away during its drain needs its seat back, for its mirror to be removed.
    drives.stream()
        .filter(drive -> drive.use() == Use.LEAVING && !clean.contains(drive.path()))
        .forEach(this::admit);
    if (guard.isFrozen()) {
      return false;
    }
    for (var mirror : mirrors.values()) {
      promote(mirror);
    }
    var plan = MirrorPlan.of(serving.stream().map(this::candidate).toList(), wanted);
    for (var seat : others()) {
      if (!plan.drives().contains(seat.path())) {
        if (plan.isReached() || !rosters.isCurrent(seat)) {
          release(seat, uses.get(seat.path()) != Use.SERVING, plan.isReached());
        }
      } else if (!mirrors.containsKey(seat.path())) {
        start(seat);
      }
    }
    return plan.isReached();
  }

  private void dropFailed(Map<Path, Use> uses) throws IOException {
    for (var mirror : List.copyOf(mirrors.values())) {
      var failure = mirror.failure();
      if (failure.isPresent() || !rosters.seats().contains(mirror.seat())) {
        drop(mirror.seat(), failure.orElse("it did not take the roster"));
      }
    }
    var looks = new LinkedHashMap<Seat, DriveThread.Answer<Boolean>>();
    for (var seat : others()) {
      if (uses.get(seat.path()) == Use.OUT) {
        drop(seat, "it is out of service");
      } else {
        looks.put(seat, seat.drive().ask(() -> look(seat)));
      }
    }
    for (var look : looks.entrySet()) {
      try {
        look.getValue().within(timeouts.answer());
      } catch (IOException failed) {
        drop(look.getKey(), Reason.of(failed));
      }
    }
  }

  private boolean look(Seat seat) throws IOException {
    seat.folder().requireDrive();
    seat.drive().requireSame();
    if (rosters.isCurrent(seat)) {
      seat.folder().requireFiles();
    }
    return true;
  }

  private void drop(Seat seat, String reason) throws IOException {
    rosters.leaveOut(seat);
    discard(seat);
    clean.remove(seat.path());
    setbacks.add(seat.path(), reason);
  }

  private void discard(Seat seat) {
    var mirror = mirrors.remove(seat.path());
    if (mirror != null) {
      mirror.discard();
      discarded.put(seat.path(), mirror);
    }
  }

  private Optional<Seat> seatOf(Path drive) {
    return rosters.seats().stream().filter(seat -> seat.path().equals(drive)).findFirst();
  }

  private void admit(MirrorDrive drive) {
    var path = drive.path();
    // A mirror that has lost its seat since the last look is discarded first.
    if (seatOf(path).isEmpty() && !setbacks.isResting(path) && !mirrors.containsKey(path)) {
      try {
        rosters.admit(path, drive.isDataFolder(), guard);
      } catch (IOException failed) {
        setbacks.add(path, Reason.of(failed));
      }
    }
  }

  private void promote(Mirror mirror) throws IOException {
    // An entry that the mirror misses from now on waits for this lock, to take it out again.
    synchronized (rosters) {
      if (mirror.isReady() && !rosters.isCurrent(mirror.seat())) {
        rosters.set(mirror.seat(), true);
        LOG.info("the mirror {} is current", mirror.seat().folder().path());
      }
    }
  }

  private MirrorPlan.Candidate candidate(MirrorDrive drive) {
    var seat = seatOf(drive.path());
    Stage stage;
    if (seat.isEmpty() || discarded.containsKey(drive.path())) {
      stage = Stage.RESTING;
    } else if (rosters.isCurrent(seat.get())) {
      stage = Stage.CURRENT;
    } else {
      stage = mirrors.containsKey(drive.path()) ? Stage.BUILDING : Stage.NONE;
    }
    return new MirrorPlan.Candidate(drive.path(), drive.isDataFolder(), stage);
  }

  /**
   * Ends a mirror that is not wanted.
   *
   * @param deletes false while it may be the next best thing to a current one
   */
  private void release(Seat seat, boolean leaves, boolean deletes) throws IOException {
    rosters.set(seat, false);
    discard(seat);
    if (!deletes || discarded.containsKey(seat.path())) {
      return;
    }
    try {
      if (!clean.contains(seat.path())) {
        seat.drive().ask(seat.folder()::remove).within(timeouts.home());
        clean.add(seat.path());
      }
    } catch (IOException failed) {
      drop(seat, Reason.of(failed));
      return;
    }
    if (leaves) {
      rosters.leaveOut(seat);
      var _ = seat.drive().ask(seat.drive()::erase);
    }
  }

  /**
   * Whether each drive in service has either nothing of a mirror, or one that has finished the
   * erasure with this number. Mirrors that have not, begin it. Never blocks.
   */
  boolean erase(long number, List<MirrorDrive> drives) {
    boolean done = true;
    for (var drive : drives) {
      var mirror = mirrors.get(drive.path());
      if (mirror != null) {
        done &= mirror.erase(number);
      } else if (drive.use() == Use.SERVING || drive.use() == Use.LEAVING) {
        done &= drive.path().equals(home.seat().path()) || clean.contains(drive.path());
      }
    }
    return done;
  }

  /** The drives whose mirrors have every acknowledged write. */
  List<Seat> current() {
    return others().stream().filter(rosters::isCurrent).toList();
  }

  /** The current mirrors, without those whose failure the roster has yet to record. */
  List<Mirror> sound() {
    return mirrors.values().stream()
        .filter(mirror -> mirror.isReady() && rosters.isCurrent(mirror.seat()))
        .toList();
  }

  /** Takes the mirrors that have failed since the last look out of the roster. */
  void recordFailures() throws IOException {
    for (var mirror : mirrors.values()) {
      if (mirror.failure().isPresent()) {
        rosters.set(mirror.seat(), false);
      }
    }
  }

  /** Refuses all further entries, and returns the current mirrors that no thread hangs in. */
  List<Seat> stop() {
    home.groups().forEach(group -> group.log().fence());
    mirrors.values().forEach(Mirror::stop);
    await(() -> mirrors.values().stream().allMatch(Mirror::isStopped), timeouts.answer());
    // One that has failed is better than none.
    var heirs = sound().isEmpty() ? mirrors.values() : sound();
    return heirs.stream()
        .filter(mirror -> mirror.isStopped() && rosters.isCurrent(mirror.seat()))
        .map(Mirror::seat)
        .sorted(Comparator.comparing(Seat::path))
        .toList();
  }

  /**
   * Never blocks.
   *
   * @param out the drives that are out of service, which the roster may still name
   */
  MirrorStatus status(int wanted, List<Path> out) {
    var seats = rosters.seats();
    int gone = (int) seats.stream().filter(seat -> out.contains(seat.path())).count();
    var current = sound().stream().map(Mirror::seat).toList();
    return new MirrorStatus(
        !home.seat().isDataFolder(),
        home.seat().isDataFolder() || current.stream().anyMatch(Seat::isDataFolder),
        wanted,
        current.stream()
            .filter(seat -> !out.contains(seat.path()))
            .map(seat -> seat.folder().path())
            .sorted()
            .toList(),
        out.contains(home.seat().path()) ? 0 : Math.max(0, seats.size() / 2 - gone),
        guard.isFrozen());
  }
}
