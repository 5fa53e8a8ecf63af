package coffer.node.storage.drive;

import coffer.node.runtime.dispatch.SerialExecutor;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.disk.Disk;
import coffer.node.storage.drive.DriveStatus.State;
import coffer.node.storage.drive.KnownDrive.Role;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The list of a node's drives, in memory and in {@link KnownDrives}: its start, and the steps that
 * change it. Methods block, but not for a drive that hangs; one runs at a time.
 */
final class DriveList {
  private static final Logger LOG = LoggerFactory.getLogger(DriveList.class);

  private final DriveSet set;
  private final DriveSetup setup;
  private final List<KnownDrive> forgotten = new ArrayList<>();

  /**
   * The check to run before the store of the only drive is opened; empty once that store is open.
   */
  private volatile Optional<Runnable> unopened = Optional.empty();

  private volatile @Nullable Disk first;

  DriveList(DriveSet set) {
    this.set = set;
    setup = set.setup;
  }

  /**
   * Finds the node's drives, opens them, and adopts the new folders in its settings. It runs once,
   * and goes through these states in order:
   *
   * <ol>
   *   <li><b>Reading</b> the saved list. A node that never had a second drive has none. A list that
   *       cannot be read fails the start.
   *   <li><b>Recognizing</b> the configured and the remembered folders. All are inspected at once,
   *       and one that does not answer in time counts as hung. {@link Recognition} matches them to
   *       the known drives by identity, and fails the start if a configured folder cannot be a
   *       drive. Nothing has been written so far.
   *   <li><b>Opening</b> the known drives, in one of two modes:
   *       <ul>
   *         <li><b>Several,</b> if the node knows a further drive, runs from a mirror, or has a
   *             saved list and no usable store in its data folder. Each drive's watch opens its
   *             store. A drive that fails or hangs is taken out of service, and the start goes on.
   *         <li><b>Single</b> otherwise. The store of the data folder is opened or created, and a
   *             failure fails the start, except that a cluster node sets a damaged store aside. If
   *             the opening is deferred and no folder is to be adopted, it is left to the first
   *             use.
   *       </ul>
   *   <li><b>Adopting</b> the new folders, which get an identity and a store, and the role {@code
   *       FILLING}. If one does not enter service, all are closed and the start fails.
   *   <li><b>Saving</b> the list, if it has changed and the node has ever had a second drive. A
   *       failure fails the start only if a folder was adopted.
   * </ol>
   *
   * <p>A node goes from single to several when it adopts its second drive, here or by a later
   * command. It does not go back before it stops.
   *
   * @param deferred whether the store of a node with one drive is opened only by {@link #openData}
   * @param check runs before the store of a node that knows no further drive is opened
   */
  synchronized void start(boolean deferred, Runnable check) {
    var stored = read();
    // If the data folder is now at the path of a further drive, the two have probably swapped mount
    // points, so that drive is looked for at the data folder's former path.
    var remembered =
        stored.stream()
            .skip(1)
            .map(
                drive ->
                    drive.path().equals(setup.data()) ? drive.at(stored.getFirst().path()) : drive)
            .toList();
    var paths = new LinkedHashSet<>(setup.configured());
    remembered.stream()
        .filter(drive -> drive.role() != Role.FORGOTTEN)
        .forEach(drive -> paths.add(drive.path()));
    var folders = new ArrayList<DriveFolder>();
    paths.forEach(path -> folders.add(new DriveFolder(path, false)));
    if (!paths.isEmpty() || !stored.isEmpty()) {
      folders.add(new DriveFolder(setup.data(), true));
    }
    var seen = look(folders);
    var data = Optional.ofNullable(paths.contains(setup.data()) ? null : seen.remove(setup.data()));
    var found =
        Recognition.of(
            remembered,
            setup.configured(),
            seen,
            data.map(Recognition.Seen::real).orElse(setup.data()));
    found.ignored().forEach(LOG::warn);

    var id = setup.node().substring(0, DriveIdentity.ID_DIGITS);
    var dataDrive =
        stored.stream().findFirst().orElse(new KnownDrive(id, id, Role.ACTIVE, 0, setup.data()));
    var drives = new ArrayList<>(List.of(new Drive(dataDrive.at(setup.data()), true, set)));
    for (var drive : found.known()) {
      if (drive.role() == Role.FORGOTTEN) {
        forgotten.add(drive);
      } else {
        drives.add(new Drive(drive, false, set));
      }
    }
    set.set(drives);
    set.expect(drives.size() + found.adopted().size());
    // A node that once had several drives must not create a new store in an empty mount point, even
    // if only the data folder is left. So it starts as one with several drives.
    boolean lacksData =
        !stored.isEmpty()
            && data.filter(folder -> folder.finding().state() != State.SERVING).isPresent();
    if (drives.size() > 1 || lacksData || !setup.home().equals(setup.data())) {
      data.ifPresent(folder -> seen.put(setup.data(), folder));
      startSeveral(seen);
    } else {
      unopened = Optional.of(check);
      startSingle(deferred && found.adopted().isEmpty(), !found.adopted().isEmpty());
    }
    adoptAll(found.adopted(), seen);
    if (!list().equals(stored) && (list().size() > 1 || !stored.isEmpty())) {
      saveAtStart(!found.adopted().isEmpty());
    }
  }

  private List<KnownDrive> read() {
    try {
      return KnownDrives.read(setup.home());
    } catch (IOException failed) {
      throw new DriveException(
          "cannot read the list of drives: %s. Delete it, and start with all drives in the settings"
              .formatted(Reason.of(failed)));
    }
  }

  private void startSingle(boolean deferred, boolean getsMore) {
    if (!deferred) {
      openData(getsMore);
    }
    set.data().watch.start(false);
    DriveSet.isDoneBy(set.data().watch.tried, deadline(set.timeouts.answer()));
  }

  private void startSeveral(Map<Path, Recognition.Seen> seen) {
    set.becomeSeveral();
    var awaited = new ArrayList<Drive>();
    for (var drive : set.all()) {
      var folder = seen.get(drive.folder.path());
      if (folder != null && folder.finding().state() == State.HUNG) {
        drive.takeOut(State.HUNG, folder.finding().reason());
      } else {
        awaited.add(drive);
      }
      drive.watch.start(drive.folder.isData() && !setup.standalone());
    }
    awaitTried(awaited, set.timeouts.answer());
    for (var drive : awaited) {
      if (!drive.watch.tried.isDone() && drive.readable() == null) {
        drive.takeOut(State.HUNG, "its store has not opened yet");
      }
    }
  }

  /**
   * Waits until each drive has been tried. The timeout starts again whenever one has, because many
   * drives may share a slow disk or few cores, and would otherwise be taken for hung.
   *
   * @param trialWrite how long to wait if another drive is in service and none of the remaining
   *     ones has completed its trial write
   */
  private void awaitTried(List<Drive> drives, Duration trialWrite) {
    var waiting = new ArrayList<>(drives.stream().map(drive -> drive.watch).toList());
    while (!waiting.isEmpty()) {
      boolean patient =
          drives.stream().allMatch(drive -> drive.open() == null)
              || waiting.stream().anyMatch(DriveWatch::hasWritten);
      var next =
          CompletableFuture.anyOf(
              waiting.stream().map(watch -> watch.tried).toArray(CompletableFuture<?>[]::new));
      if (!DriveSet.isDoneBy(next, deadline(patient ? set.timeouts.hung() : trialWrite))
          && (patient || waiting.stream().noneMatch(DriveWatch::hasWritten))) {
        return;
      }
      waiting.removeIf(watch -> watch.tried.isDone());
    }
  }

  private void adoptAll(List<Path> paths, Map<Path, Recognition.Seen> seen) {
    var drives = new ArrayList<Drive>();
    for (var path : paths) {
      var finding = Objects.requireNonNull(seen.get(path)).finding();
      var id = finding.id().orElseGet(DriveIdentity::newId);
      drives.add(new Drive(new KnownDrive(id, id, Role.FILLING, 0, path), false, set));
    }
    if (!drives.isEmpty()) {
      open(drives);
      set.set(Stream.concat(set.all().stream(), drives.stream()).toList());
    }
  }

  /**
   * Saves the list, and tolerates a failure unless the save is required. A node with a full disk
   * must still start. But a newly adopted drive must be saved, or it could get pieces that a later
   * start does not look for.
   */
  private void saveAtStart(boolean required) {
    try {
      save(list());
    } catch (DriveException failed) {
      if (required) {
        throw failed;
      }
      LOG.warn("{}", Reason.of(failed));
    }
  }

  /** Returns the data folder's disk if it was opened as the node's only drive, otherwise null. */
  @Nullable Disk first() {
    return first;
  }

  boolean isOpened() {
    return unopened.isEmpty();
  }

  /**
   * Opens the store of the only drive, unless that was done.
   *
   * @param getsMore whether further drives are about to be adopted
   * @throws ChunkStoreException if it cannot be opened
   */
  synchronized void openData(boolean getsMore) {
    if (unopened.isEmpty()) {
      return;
    }
    set.requireOpen();
    unopened.get().run();
    var drive = set.data();
    var chunks = drive.folder.chunks();
    Supplier<Disk> opening =
        () ->
            Disk.openAmong(
                getsMore ? set.sharing() : 1,
                chunks,
                setup.clock(),
                setup.disks(),
                setup.system(),
                setup.workers(),
                set.violations);
    Disk disk;
    try {
      disk = opening.get();
    } catch (ChunkStoreException failed) {
      if (setup.standalone()) {
        throw failed;
      }
      Disk.setAside(chunks, setup.clock(), failed);
      disk = opening.get();
    }
    var opened = new OpenDrive(drive, set, disk, chunks, () -> {});
    drive.serve(opened, opened.writeFault());
    first = disk;
    unopened = Optional.empty();
    drive.watch.reportOpened();
  }

  /** Looks at folders side by side; one that does not answer in time is hung. */
  Map<Path, Recognition.Seen> look(List<DriveFolder> folders) {
    var looks = new LinkedHashMap<Path, CompletableFuture<Recognition.Seen>>();
    for (var folder : folders) {
      looks.put(
          folder.path(),
          CompletableFuture.supplyAsync(
              () -> new Recognition.Seen(folder.realPath(), setup.inspect(folder)),
              new SerialExecutor()));
    }
    long deadline = deadline(set.timeouts.answer());
    var hung = Finding.fault(State.HUNG, "its folder does not answer");
    var seen = new LinkedHashMap<Path, Recognition.Seen>();
    looks.forEach(
        (path, look) ->
            seen.put(
                path,
                DriveSet.isDoneBy(look, deadline)
                    ? look.join()
                    : new Recognition.Seen(path, hung)));
    return seen;
  }

  /** Adopts and opens drives that are not in the set yet; all of them or none. */
  synchronized void open(List<Drive> drives) {
    if (!set.isSeveral()) {
      openData(true);
      try {
        set.data().folder.stamp(set.identity(set.data().known().id()));
      } catch (IOException failed) {
        throw new DriveException("cannot write to the data folder: " + Reason.of(failed));
      }
      set.becomeSeveral();
    }
    drives.forEach(drive -> drive.watch.start(true));
    awaitTried(drives, set.timeouts.hung());
    for (var drive : drives) {
      boolean tried = drive.watch.tried.isDone();
      if (drive.open() == null) {
        drives.forEach(this::stop);
        throw Recognition.refusal(
            drive.folder.path(),
            Finding.fault(State.FAILING, tried ? drive.status().reason() : "it does not answer"));
      }
    }
  }

  /** Closes a drive, and waits a little for that, so that its folder can be used again. */
  void stop(Drive drive) {
    boolean hung = drive.state() == State.HUNG;
    var closed = drive.watch.stop();
    if (!hung) {
      DriveSet.isDoneBy(closed, deadline(set.timeouts.answer()));
    }
  }

  /**
   * Makes these the node's drives.
   *
   * @param retired one that is no longer among them
   */
  synchronized void commit(List<Drive> drives, Optional<KnownDrive> retired) {
    var ignored = new ArrayList<>(forgotten);
    retired.ifPresent(drive -> ignored.add(drive.as(Role.FORGOTTEN)));
    ignored.removeIf(
        gone ->
            !setup.configured().contains(gone.path())
                || drives.stream().anyMatch(drive -> drive.known().path().equals(gone.path())));
    save(Stream.concat(drives.stream().map(Drive::known), ignored.stream()).toList());
    forgotten.clear();
    forgotten.addAll(ignored);
    set.set(drives);
    set.changed(true);
  }

  /** Gives a drive a role if it still has the expected one. */
  synchronized void change(Drive drive, Role expected, Role role) {
    if (drive.known().role() == expected && set.all().contains(drive)) {
      var id = drive.known().id();
      save(
          list().stream()
              .map(
                  known ->
                      known.id().equals(id) && known.role() == expected ? known.as(role) : known)
              .toList());
      drive.become(role);
      set.set(set.all());
      drive.watch.wake();
      set.changed(false);
    }
  }

  private List<KnownDrive> list() {
    return Stream.concat(set.all().stream().map(Drive::known), forgotten.stream()).toList();
  }

  private void save(List<KnownDrive> drives) {
    set.requireOpen();
    try {
      KnownDrives.write(setup.home(), drives);
    } catch (IOException failed) {
      throw new DriveException("cannot save the list of drives: " + Reason.of(failed));
    }
  }

  private static long deadline(Duration limit) {
    return System.nanoTime() + limit.toNanos();
  }
}
