package coffer.node.folder.mirror;

import coffer.node.config.DataFolder;
import coffer.node.folder.part.Part;
import coffer.node.storage.drive.DriveGuard;
import coffer.node.storage.drive.DriveTimeouts;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rosters on a node's locked drives. Each change is durable on all drives that the last roster
 * names, and in the host folder, when its method returns: a drive that does not take it is left out
 * of the next one. Safe for use by several threads; changes block for a limited time.
 */
final class Rosters implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Rosters.class);

  /** A drive that gets the rosters. */
  record Seat(DriveThread drive, String id, boolean isDataFolder) {
    Path path() {
      return drive.path();
    }

    RosterFile file(Roster roster) {
      return new RosterFile(id, isDataFolder, roster);
    }

    MirrorFolder folder() {
      return new MirrorFolder(path(), id, isDataFolder);
    }
  }

  private final HostRoster host;
  private final DriveTimeouts timeouts;
  private final Map<Path, DriveThread> threads = new ConcurrentHashMap<>();
  private final Map<String, Seat> seats = new LinkedHashMap<>();
  private volatile List<Seat> seated = List.of();
  private volatile Optional<Roster> roster;
  private volatile Optional<String> broken = Optional.empty();
  private volatile LongSupplier position = () -> 0;
  private volatile boolean unrecorded;
  private boolean level;

  /**
   * @param newest empty for a node that has never had a roster
   */
  Rosters(
      Collection<RosterSearch.Found> found,
      Optional<Roster> newest,
      HostRoster host,
      DriveTimeouts timeouts) {
    this.host = host;
    this.timeouts = timeouts;
    roster = newest;
    for (var each : found) {
      threads.put(each.drive().path(), each.drive());
      var file = each.file();
      seats.put(file.drive(), new Seat(each.drive(), file.drive(), file.isDataFolder()));
    }
    seated = List.copyOf(seats.values());
  }

  boolean exist() {
    return roster.isPresent();
  }

  Optional<Roster> newest() {
    return roster;
  }

  /** Sets the source of the acknowledged position, which each roster records. */
  void follow(LongSupplier acknowledged) {
    position = acknowledged;
  }

  List<Seat> seats() {
    return seated;
  }

  boolean isCurrent(Seat seat) {
    return roster.filter(known -> known.current().contains(seat.id())).isPresent();
  }

  Seat home() {
    var id = roster.orElseThrow().home();
    return seated.stream().filter(seat -> seat.id().equals(id)).findFirst().orElseThrow();
  }

  /** Why the home's drive did not take a roster; no change succeeds after that but a new home. */
  Optional<String> broken() {
    return broken;
  }

  /** Whether the host folder is to blame for {@link #broken}, and no drive. */
  boolean isUnrecorded() {
    return unrecorded;
  }

  /** Writes the first roster, to the data folder alone. */
  synchronized void create(Path data, Roster.Owner owner) throws IOException {
    var seat = new Seat(thread(data), newId(), true);
    long epoch = System.currentTimeMillis();
    var first =
        new Roster(
            owner,
            epoch,
            epoch,
            seat.id(),
            Set.of(seat.id()),
            Map.of(seat.id(), data),
            Lineage.NONE.startedAt(0));
    seat.drive().ask(() -> locked(seat, first)).within(timeouts.home());
    seats.put(seat.id(), seat);
    seated = List.copyOf(seats.values());
    roster = Optional.of(first);
    level = true;
  }

  private DriveThread thread(Path path) {
    return threads.computeIfAbsent(path, DriveThread::new);
  }

  private static String newId() {
    return HexFormat.of().toHexDigits(new SecureRandom().nextLong());
  }

  private static Seat locked(Seat seat, Roster roster) throws IOException {
    if (!seat.drive().lock()) {
      throw new IOException("it is in use by another process");
    }
    seat.file(roster).create(seat.path());
    return seat;
  }

  /**
   * Gives the rosters to a drive of this node. Whatever it has counts as outdated.
   *
   * @throws IOException when it does not answer, or has what must not be overwritten
   */
  void admit(Path path, boolean isDataFolder, DriveGuard guard) throws IOException {
    var drive = thread(path);
    if (drive.isBusy()) {
      throw new IOException("it does not answer");
    }
    var known = roster.orElseThrow();
    var seat =
        drive.ask(() -> admitted(drive, isDataFolder, known, guard)).within(timeouts.answer());
    synchronized (this) {
      seats.put(seat.id(), seat);
      write(roster.orElseThrow().current());
    }
  }

  private static Seat admitted(
      DriveThread drive, boolean isDataFolder, Roster known, DriveGuard guard) throws IOException {
    var found = RosterFile.intactIn(drive.path());
    if (found.isEmpty() && !Files.isDirectory(Part.CHUNKS.in(drive.path()))) {
      // Its failure may not have been noticed yet.
      throw new IOException("its folder is empty: is the drive mounted?");
    }
    if (found.isPresent() && !found.get().roster().owner().equals(known.owner())) {
      throw new IOException("it has the roster of another node");
    }
    var objection = guard.objection(drive.path());
    if (objection.isPresent()) {
      throw new IOException(objection.get());
    }
    // A clone of a drive in service has its id.
    var id = found.map(RosterFile::drive).filter(own -> !known.drives().containsKey(own));
    var seat =
        new Seat(
            drive,
            id.orElseGet(Rosters::newId),
            found.map(RosterFile::isDataFolder).orElse(isDataFolder));
    var folder = seat.folder().path();
    if (found.isEmpty() && DataFolder.exists(folder)) {
      var identity = DataFolder.openUnlocked(folder);
      if (!identity.nodeId().equals(known.owner().node())) {
        throw new IOException(folder + " belongs to another node");
      }
    }
    return locked(seat, known);
  }

  /** Begins a run or a command, as the last start of this lineage. */
  synchronized void begin(String home, Set<String> current, Lineage lineage) throws IOException {
    roster = roster.map(before -> before.with(lineage));
    begin(home, current);
  }

  /** Changes the home and the current drives. */
  synchronized void begin(String home, Set<String> current) throws IOException {
    requireCurrent(home, current);
    broken = Optional.empty();
    var before = roster.orElseThrow();
    // By the clock if that is later, to outrank a roster that a crash left on one missing drive.
    long epoch = Math.max(before.epoch(), System.currentTimeMillis());
    roster =
        Optional.of(
            new Roster(
                before.owner(),
                epoch,
                before.floor(),
                home,
                current,
                before.drives(),
                before.lineage()));
    level = false;
    if (!seats.containsKey(home)) {
      throw new IOException("its drive cannot be locked");
    }
    renew();
  }

  /** Records that a drive has another history, so that no start goes on without a decision. */
  synchronized void dispute(Path rival) throws IOException {
    roster = roster.map(before -> before.with(before.lineage().disputedBy(rival)));
    renew();
  }

  /** Makes every earlier copy of a current folder an outdated one. */
  synchronized void renew() throws IOException {
    write(roster.orElseThrow().current());
    write(roster.orElseThrow().current());
  }

  /** Records whether the mirror on a drive is current. */
  synchronized void set(Seat seat, boolean current) throws IOException {
    requireWhole();
    if (current != isCurrent(seat) && seats.containsKey(seat.id())) {
      var ids = new HashSet<>(roster.orElseThrow().current());
      var _ = current ? ids.add(seat.id()) : ids.remove(seat.id());
      requireCurrent(roster.orElseThrow().home(), ids);
      write(ids);
    }
  }

  /** Goes on without a drive, and writes nothing to it. */
  synchronized void leaveOut(Seat seat) throws IOException {
    requireWhole();
    if (seats.containsKey(seat.id())) {
      unseat(seat);
      write(roster.orElseThrow().current());
    }
  }

  /** Hands the node over to one of these mirrors, without the drive of the home. */
  synchronized void handOver(List<Seat> mirrors, boolean homeFailed) throws IOException {
    if (homeFailed) {
      unseat(home());
    }
    begin(mirrors.getFirst().id(), mirrors.stream().map(Seat::id).collect(Collectors.toSet()));
  }

  private void unseat(Seat seat) {
    seats.remove(seat.id());
    var _ = seat.drive().unlock();
  }

  /** The next start would otherwise prefer a mirror, which may lack the latest writes. */
  private static void requireCurrent(String home, Set<String> current) {
    if (!current.contains(home)) {
      throw new IllegalArgumentException("the folder that the node runs from must be current");
    }
  }

  private void requireWhole() throws IOException {
    if (broken.isPresent()) {
      throw new IOException(broken.get());
    }
  }

  private void write(Set<String> current) throws IOException {
    requireWhole();
    try {
      for (boolean all = false; !all; ) {
        all = writeOnce(current);
      }
      host.record(roster.orElseThrow());
    } catch (HostRoster.Unrecorded failed) {
      unrecorded = true;
      broken = Optional.of(Reason.of(failed));
      throw failed;
    } catch (IOException failed) {
      broken = Optional.of("cannot write the roster: " + Reason.of(failed));
      requireWhole();
    }
  }

  /** False if a drive was left out, which the next roster must say. */
  private boolean writeOnce(Set<String> current) throws IOException {
    var before = roster.orElseThrow();
    var drives = new HashMap<String, Path>();
    seats.values().forEach(seat -> drives.put(seat.id(), seat.path()));
    var next =
        new Roster(
            before.owner(),
            before.epoch() + 1,
            level ? before.epoch() : before.floor(),
            before.home(),
            current.stream().filter(drives::containsKey).collect(Collectors.toSet()),
            drives,
            before.lineage().reaching(position.getAsLong()));
    var answers = new LinkedHashMap<Seat, DriveThread.Answer<Boolean>>();
    for (var seat : seats.values()) {
      answers.put(seat, seat.drive().ask(() -> update(seat, next)));
    }
    seated = List.copyOf(seats.values());
    roster = Optional.of(next);
    var failed = await(answers, next.home());
    failed.forEach(this::unseat);
    level = true;
    return failed.isEmpty();
  }

  private static boolean update(Seat seat, Roster roster) throws IOException {
    seat.drive().requireSame();
    seat.file(roster).update(seat.path());
    return true;
  }

  /** Waits longer for the home, and for others while fewer than half have the roster. */
  private List<Seat> await(Map<Seat, DriveThread.Answer<Boolean>> answers, String home)
      throws IOException {
    var late = new ArrayList<Seat>();
    for (var answer : answers.entrySet()) {
      boolean isHome = answer.getKey().id().equals(home);
      try {
        answer.getValue().within(isHome ? timeouts.home() : timeouts.answer());
      } catch (IOException failed) {
        if (isHome) {
          throw failed;
        }
        late.add(answer.getKey());
      }
    }
    for (var answer : answers.entrySet()) {
      if (late.contains(answer.getKey())) {
        try {
          answer
              .getValue()
              .within(2 * late.size() > answers.size() ? timeouts.home() : timeouts.answer());
          late.remove(answer.getKey());
        } catch (IOException failed) {
          LOG.warn(
              "the drive {} did not take the roster: {}",
              answer.getKey().path(),
              Reason.of(failed));
        }
      }
    }
    return late;
  }

  /** Releases the locks of the drives that answer. */
  @Override
  public void close() {
    broken = Optional.of("the node has stopped");
    var answers = new ArrayList<DriveThread.Answer<Boolean>>();
    threads.values().forEach(drive -> answers.add(drive.unlock()));
    for (var answer : answers) {
      try {
        answer.within(timeouts.answer());
      } catch (IOException hangs) {
        // The lock ends with the process.
      }
    }
  }
}
