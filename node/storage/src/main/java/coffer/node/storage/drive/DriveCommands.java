package coffer.node.storage.drive;

import coffer.node.storage.drive.DriveStatus.State;
import coffer.node.storage.drive.KnownDrive.Role;
import coffer.stage.Reason;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What an operator does with drives; see {@link Drives}. Callers hold the lock of the list. */
final class DriveCommands {
  /** With the data folder. */
  static final int DRIVES_MAX = 64;

  private final DriveSet set;
  private final DriveList list;
  private final Rebalancer rebalancer;

  DriveCommands(DriveSet set, DriveList list, Rebalancer rebalancer) {
    this.set = set;
    this.list = list;
    this.rebalancer = rebalancer;
  }

  Drive add(Path given) {
    var path = given.toAbsolutePath().normalize();
    var known = at(path);
    if (known.isPresent() && known.get().open() != null) {
      return takeBack(known.get());
    }
    if (known.isPresent() && known.get().state() == State.DRAINED) {
      return succeed(known.get(), path);
    }
    var finding = look(path, known);
    var itself = finding.id().flatMap(this::withId).filter(_ -> finding.state() == State.SERVING);
    if (itself.isPresent() && itself.get().open() == null) {
      return succeed(itself.get(), path);
    }
    if (known.isPresent()) {
      throw new DriveException(
          "%s is %s: %s. If a new drive is mounted there, run coffer drive replace"
              .formatted(known.get(), known.get().state().label(), finding.reason()));
    }
    if (set.all().size() >= DRIVES_MAX) {
      throw new DriveException("a node has at most " + DRIVES_MAX + " drives");
    }
    var id = idFor(path, finding, Optional.empty());
    var drive = new Drive(new KnownDrive(id, id, Role.FILLING, 0, path), false, set);
    set.expect(set.all().size() + 1);
    list.open(List.of(drive));
    commit(drive, Stream.concat(set.all().stream(), Stream.of(drive)).toList(), Optional.empty());
    return drive;
  }

  private Drive takeBack(Drive drive) {
    if (!drive.known().role().isLeaving()) {
      throw new DriveException(drive + " is in service already");
    }
    list.change(drive, Role.DRAINING, Role.FILLING);
    return drive.known().role() == Role.DRAINED ? succeed(drive, drive.folder.path()) : drive;
  }

  Drive drain(String name) {
    var drive = named(name);
    if (drive.state().isFault()) {
      throw new DriveException(
          "%s is %s, so its pieces cannot be moved. Replace or remove it"
              .formatted(drive, drive.state().label()));
    }
    if (!drive.known().role().isLeaving()) {
      if (set.all().stream().noneMatch(other -> !other.equals(drive) && other.takesPieces())) {
        throw new DriveException("no other drive can take the pieces of " + drive + "; add one");
      }
      list.change(drive, drive.known().role(), Role.DRAINING);
    }
    return drive;
  }

  Drive replace(String name, Optional<Path> given) {
    var old = named(name);
    if (old.state().inService()) {
      throw new DriveException(
          "%s is in service. Add the new drive and drain this one, or unmount this one first"
              .formatted(old));
    }
    var path = given.map(it -> it.toAbsolutePath().normalize()).orElse(old.folder.path());
    if (old.folder.isData() && !path.equals(old.folder.path())) {
      throw new DriveException(
          "the data folder is replaced at its own path, " + old.folder.path() + ": mount it there");
    }
    try {
      return succeed(old, path);
    } catch (DriveException refused) {
      throw old.state() == State.FAILING && path.equals(old.folder.path())
          ? new DriveException(
              "%s. To use it as a new drive, first empty %s"
                  .formatted(Reason.of(refused), old.folder.isData() ? old.folder.chunks() : path))
          : refused;
    }
  }

  /**
   * Replaces a drive that is out of service by the folder at the path. That folder may be a new
   * drive, or the old drive itself.
   */
  private Drive succeed(Drive old, Path path) {
    var id = idFor(path, look(path, Optional.of(old)), Optional.of(old));
    var known = old.known().succeededBy(id, path);
    list.stop(old);
    var drive = new Drive(known, old.folder.isData(), set);
    try {
      list.open(List.of(drive));
      commit(drive, swapped(old, drive), Optional.of(old.known()));
    } catch (DriveException refused) {
      // The old drive's watch has been stopped and cannot start again, so a new object takes the
      // old drive's place in the list.
      var again = new Drive(old.known(), old.folder.isData(), set);
      again.takeOut(old.state().isFault() ? old.state() : State.MISSING, old.status().reason());
      again.watch.start(false);
      set.set(swapped(old, again));
      throw refused;
    }
    return drive;
  }

  private List<Drive> swapped(Drive old, Drive drive) {
    return set.all().stream().map(each -> each.equals(old) ? drive : each).toList();
  }

  private void commit(Drive added, List<Drive> drives, Optional<KnownDrive> retired) {
    try {
      list.commit(drives, retired);
    } catch (DriveException unsaved) {
      list.stop(added);
      throw unsaved;
    }
  }

  void forget(String name) {
    var drive = named(name);
    if (drive.folder.isData()) {
      throw new DriveException("the data folder cannot be removed; drain or replace it");
    }
    if (drive.state().inService() && !rebalancer.hasOnlyDamage(drive)) {
      throw new DriveException(
          drive.state() == State.DRAINING
              ? drive + " is not drained yet"
              : drive + " is in service; drain it first");
    }
    var others = set.all().stream().filter(other -> !other.equals(drive)).toList();
    if (others.stream().allMatch(other -> other.known().role().isLeaving())) {
      throw new DriveException(drive + " is the last that is not drained; replace it, or add one");
    }
    list.commit(others, Optional.of(drive.known()));
    list.stop(drive);
  }

  /**
   * Inspects a folder, and refuses it if it is, contains or lies inside another drive. The drive
   * that it replaces is exempt.
   */
  private Finding look(Path path, Optional<Drive> old) {
    var others = set.all().stream().filter(drive -> !old.equals(Optional.of(drive))).toList();
    var folders = new ArrayList<DriveFolder>();
    others.stream().filter(drive -> !drive.state().isFault()).forEach(it -> folders.add(it.folder));
    folders.add(new DriveFolder(path, old.filter(drive -> drive.folder.isData()).isPresent()));
    var seen = list.look(folders);
    var found = Objects.requireNonNull(seen.get(path));
    for (var other : others) {
      var otherPath = other.folder.path();
      if (otherPath.equals(path) && other.state().isFault() && found.finding().id().isPresent()) {
        // The list has this path for a drive that is out of service. The folder has an identity of
        // this node, which decides what drive it is.
        continue;
      }
      if (otherPath.equals(path)) {
        throw new DriveException(path + " is the folder of drive " + other.known().id());
      }
      var real = Optional.ofNullable(seen.get(otherPath)).map(Recognition.Seen::real);
      Recognition.requireApart(path, found.real(), otherPath, real.orElse(otherPath));
    }
    return found.finding();
  }

  private String idFor(Path path, Finding finding, Optional<Drive> old) {
    if (!finding.isAdoptable()) {
      throw Recognition.refusal(path, finding);
    }
    var other = finding.id().flatMap(this::withId).filter(it -> !old.equals(Optional.of(it)));
    if (other.isPresent()) {
      throw new DriveException(path + " is " + other.get() + ", or a copy of it");
    }
    return old.filter(drive -> drive.folder.isData())
        .map(drive -> drive.known().id())
        .or(finding::id)
        .orElseGet(DriveIdentity::newId);
  }

  private Drive named(String name) {
    Optional<Drive> found;
    try {
      found = withId(name).or(() -> at(Path.of(name).toAbsolutePath().normalize()));
    } catch (InvalidPathException noPath) {
      found = Optional.empty();
    }
    return found.orElseThrow(
        () -> new DriveException("this node has no drive " + name + "; see coffer drive list"));
  }

  private Optional<Drive> withId(String id) {
    return set.all().stream().filter(drive -> drive.known().id().equals(id)).findAny();
  }

  /**
   * Finds the drive at a path. After drives have swapped mount points the list may have two with
   * that path, and then the one in service is returned.
   */
  private Optional<Drive> at(Path path) {
    return set.all().stream()
        .filter(drive -> drive.folder.path().equals(path))
        .min(Comparator.comparing(drive -> drive.open() == null));
  }
}
