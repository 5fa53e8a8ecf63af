package coffer.node.folder.mirror;

import coffer.node.config.ClusterSettings;
import coffer.node.config.DataFolder;
import coffer.node.config.HostFolder;
import coffer.node.config.MirrorPaths;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.runtime.ReadOnlyMount;
import coffer.node.storage.drive.DriveTimeouts;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The drives of a node that have its roster, locked, with what is on them.
 *
 * @param sightings none if the node has no choice: it has never had a roster, or is in a cluster
 * @param objection of the host folder to a run with these drives
 */
record LockedDrives(
    Rosters rosters,
    List<Sighting> sightings,
    DriveTimeouts timeouts,
    RosterSearch.Result search,
    Optional<Choice.Outdated> objection)
    implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LockedDrives.class);
  private static final String READ_ONLY = " is on a read-only file system";

  /**
   * Blocks.
   *
   * @param failed folders that count as damaged
   * @throws StartException when another process uses a drive
   */
  static LockedDrives of(NodeConfiguration settings, Set<Path> failed, DriveTimeouts timeouts) {
    return of(settings, failed, timeouts, false);
  }

  /**
   * @param forReading whether folders on read-only file systems count as usable
   */
  static LockedDrives of(
      NodeConfiguration settings, Set<Path> failed, DriveTimeouts timeouts, boolean forReading) {
    if (MirrorPaths.isMirror(settings.data())) {
      throw new StartException(
          "%s is a mirror: give the node's usual data folder and drives, and it finds the latest by itself"
              .formatted(settings.data()));
    }
    var search = RosterSearch.mending(settings, timeouts);
    var found = search.drives();
    var fork = search.origin().fork();
    if (search.isMember() || settings.cluster().flatMap(ClusterSettings::join).isPresent()) {
      var own = search.isMember() ? found : List.<RosterSearch.Found>of();
      return new LockedDrives(
          new Rosters(
              own,
              Optional.empty(),
              new HostRoster(settings.hostFolder(), fork, timeouts),
              timeouts),
          List.of(),
          timeouts,
          search,
          Optional.empty());
    }
    var answers = new LinkedHashMap<RosterSearch.Found, DriveThread.Answer<Optional<Sighting>>>();
    found.forEach(
        each ->
            answers.put(each, each.drive().ask(() -> look(each, settings, failed, forReading))));
    var sightings = new ArrayList<Sighting>();
    var locked = new ArrayList<RosterSearch.Found>();
    var inUse = new ArrayList<DriveThread>();
    answers.forEach(
        (each, answer) -> {
          try {
            answer
                .within(timeouts.spinUp())
                .ifPresentOrElse(sightings::add, () -> inUse.add(each.drive()));
            locked.add(each);
          } catch (IOException unusable) {
            // Such as a drive that has become read-only. Its roster still counts.
            var _ = each.drive().unlock();
            sightings.add(Sighting.absent(each.drive().path(), each.file(), Reason.of(unusable)));
          }
        });
    var newest =
        sightings.stream()
            .map(each -> each.file().roster())
            .max(Comparator.comparingLong(Roster::epoch));
    var memory = new HostRoster(linked(settings.hostFolder(), sightings), fork, timeouts);
    // A copy that starts for the first time begins a history of its own.
    boolean isNewCopy =
        sightings.stream().map(Sighting::drive).allMatch(search.origin().unmarked()::contains);
    var objection =
        newest
            .filter(_ -> !isNewCopy)
            .flatMap(
                roster -> Choice.objection(sightings, memory.read(roster.owner()), memory.name()));
    var drives =
        new LockedDrives(
            new Rosters(locked, newest, memory, timeouts), sightings, timeouts, search, objection);
    if (!inUse.isEmpty()) {
      drives.close();
      throw inUse.getFirst().inUse();
    }
    return drives;
  }

  private static HostFolder linked(HostFolder host, List<Sighting> sightings) {
    return sightings.stream()
        .filter(each -> each.flaw().isEmpty())
        .max(Comparator.comparingLong(Sighting::epoch))
        .map(each -> host.orLinkedFrom(DataFolder.openUnlocked(each.folder())))
        .orElse(host);
  }

  /** Empty if the drive is in use. */
  private static Optional<Sighting> look(
      RosterSearch.Found found, NodeConfiguration settings, Set<Path> failed, boolean forReading)
      throws IOException {
    if (!forReading && ReadOnlyMount.holds(found.drive().path())) {
      throw new IOException(found.drive().path() + READ_ONLY);
    }
    if (!found.drive().lock()) {
      return Optional.empty();
    }
    var path = found.drive().path();
    // Another process may have written it until the lock was taken.
    var file = RosterFile.in(path).orElseThrow(() -> new IOException(path + " has gone"));
    return Optional.of(
        failed.contains(found.folder())
            ? Sighting.absent(path, file, "the start has failed in " + found.folder())
            : Sighting.of(path, file, settings.rootKey()));
  }

  /** Whether no folder can be run from, and a drive was passed over for being read-only. */
  boolean mayOnlyBeRead() {
    return sightings.stream()
            .flatMap(each -> each.flaw().stream())
            .anyMatch(flaw -> flaw.endsWith(READ_ONLY))
        && !(Choice.of(sightings) instanceof Choice.Run run && run.home().flaw().isEmpty());
  }

  Optional<Choice> choice() {
    if (sightings.isEmpty()) {
      return Optional.empty();
    }
    var choice = Choice.of(sightings);
    if (choice instanceof Choice.Run && objection.isPresent()) {
      choice = objection.get();
    }
    var rival = Histories.recordedRival(sightings, timeouts);
    return Optional.of(
        choice instanceof Choice.Split || rival.isEmpty()
            ? choice
            : new Choice.Split(
                "the node has found writes on %s that its other drives lack"
                    .formatted(rival.get())));
  }

  /** Marks the folders of a copy, so that it and its original never take each other's drives. */
  void markCopies() {
    var origin = search.origin();
    for (var path : origin.unmarked()) {
      try {
        new DriveThread(path).ask(() -> origin.fork().writeTo(path)).within(timeouts.spinUp());
      } catch (IOException failed) {
        throw new StartException("cannot mark " + path + " as a copy: " + Reason.of(failed));
      }
      LOG.warn("{} is a copy, and shares no drive with its original from now on", path);
    }
  }

  /** Makes this folder the only current one, and gives up what only the other drives here have. */
  void keep(Sighting kept) throws IOException {
    markCopies();
    var lineage = kept.lineage().startedAt(kept.entries());
    for (var other : sightings) {
      if (kept.file().roster().with(lineage).isRivalledBy(other.file().roster(), other.reached())) {
        lineage = lineage.givingUp(other.lineage());
      }
    }
    rosters.begin(kept.id(), Set.of(kept.id()), lineage);
  }

  /** Why a mirror was chosen, as a clause. */
  String dataFolderFlaw() {
    return sightings.stream()
        .filter(each -> each.file().isDataFolder())
        .findFirst()
        .map(data -> data.flaw().orElse("it is outdated"))
        .orElse("it is missing, empty or unreadable, or has no roster");
  }

  Rosters.Seat seatOf(Sighting drive) throws IOException {
    return rosters.seats().stream()
        .filter(seat -> seat.id().equals(drive.id()))
        .findFirst()
        .orElseThrow(() -> new IOException(drive.drive() + " cannot be written"));
  }

  /** Runs a short task on a drive. Blocks. */
  <T> T on(Sighting drive, Callable<T> task) throws IOException {
    return seatOf(drive).drive().ask(task).within(timeouts.spinUp());
  }

  @Override
  public void close() {
    rosters.close();
  }
}
