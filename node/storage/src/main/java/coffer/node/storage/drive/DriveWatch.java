package coffer.node.storage.drive;

import coffer.node.runtime.Count;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.disk.Disk;
import coffer.node.storage.drive.DriveStatus.State;
import coffer.node.storage.drive.KnownDrive.Role;
import coffer.stage.Reason;
import coffer.worker.Worker;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The worker that looks after one drive: it opens the store, checks identity, space and writes,
 * takes the drive out of service, and puts it back. Its checks may block for ever if the drive
 * hangs, so each drive has its own worker. While a node has one drive, it only measures, and
 * reports the store's own faults.
 */
final class DriveWatch {
  private static final Logger LOG = LoggerFactory.getLogger(DriveWatch.class);
  private static final long IDLE = -1;

  /**
   * The time in service after which a drive's earlier faults no longer lengthen the pause before it
   * is reopened.
   */
  private static final Duration PROBATION = Duration.ofMinutes(5);

  /** Completes when the drive has been tried once. */
  final CompletableFuture<Void> tried = new CompletableFuture<>();

  private final Drive drive;
  private final DriveSet set;
  private volatile Optional<Worker> worker = Optional.empty();
  private final CompletableFuture<Void> finished = new CompletableFuture<>();
  private final AtomicInteger faults = new AtomicInteger();
  private final ProbeSchedule probes;

  private volatile long lookingSince = IDLE;
  private volatile long retryAt;
  private volatile long servedAt;
  private volatile boolean stopped;
  private volatile boolean adopts;
  private volatile boolean written;
  private volatile CompletableFuture<Void> closed = CompletableFuture.completedFuture(null);
  private @Nullable FileStore fileSystem;
  private @Nullable Object inode;
  private String fileSystemName = "";
  private Optional<Finding> probeFault = Optional.empty();
  private long reportedChanges;
  private long storedBytes;

  /** Whether the drive took no writes when it was opened, so that its lock may be a shared one. */
  private boolean openedReadOnly;

  private volatile boolean openingUnreported;

  DriveWatch(Drive drive, DriveSet set) {
    this.drive = drive;
    this.set = set;
    probes = new ProbeSchedule(set.timeouts.probe());
  }

  /**
   * @param adopts whether the first try may make a drive of an empty folder
   */
  void start(boolean adopts) {
    this.adopts = adopts;
    var look = set.timeouts.look();
    var made = set.setup.workers().add("watch of drive " + drive.known().id(), this::run);
    worker = Optional.of(made.retrying(look));
    made.wake();
  }

  void wake() {
    worker.ifPresent(Worker::wake);
  }

  /** Whether the trial write before the opening of the store has ever returned. */
  boolean hasWritten() {
    return written;
  }

  void probeSoon() {
    probes.force();
    wake();
  }

  /** Counts the drive as in use, so that it gets frequent trial writes for the next minutes. */
  void countAsUsed() {
    probes.used(set.time());
  }

  /** Notes that the store is being closed; a drive that keeps failing is tried ever more rarely. */
  void ended(OpenDrive store, boolean counts) {
    closed = store.closed;
    if (set.time() - servedAt > PROBATION.toNanos()) {
      faults.set(0);
    }
    if (counts) {
      pause();
    }
  }

  private void pause() {
    retryAt = set.time() + set.timeouts.pauseAfter(faults.incrementAndGet()).toNanos();
  }

  /** Takes the drive out of service if it hangs. Runs on another thread. */
  void check() {
    long since = lookingSince;
    long lookNanos = since == IDLE ? 0 : set.time() - since;
    var open = drive.readable();
    var hung = set.timeouts.hung();
    if (open == null ? lookNanos > hung.toNanos() : open.check(lookNanos)) {
      drive.takeOut(State.HUNG, "it has not answered for " + Count.of(hung.toSeconds(), "second"));
    }
  }

  /** Closes the store for good; the result completes when that is done. */
  CompletableFuture<Void> stop() {
    stopped = true;
    drive.close();
    wake();
    // The worker may be opening the store just now, so wait for its last run, which closes that
    // store too.
    return worker.isEmpty() ? closed : finished.thenCompose(_ -> closed);
  }

  private Duration run() {
    if (stopped) {
      drive.close();
      finished.complete(null);
      return Worker.DONE;
    }
    lookingSince = set.time();
    try {
      look();
    } catch (IOException | RuntimeException failed) {
      Worker.recordFailure(failed);
      failed(failed);
    }
    lookingSince = IDLE;
    adopts = false;
    tried.complete(null);
    return set.timeouts.look();
  }

  private void failed(Exception failure) {
    var fault = Hardware.fault(failure);
    if (!set.isSeveral() || stopped || fault.isEmpty() && drive.readable() != null) {
      LOG.debug("cannot look at {}: {}", drive, Reason.of(failure));
    } else {
      drive.takeOut(
          probeFault.map(Finding::state).or(() -> fault).orElse(State.FAILING), Reason.of(failure));
    }
  }

  private void look() throws IOException {
    var open = drive.readable();
    if (!set.isSeveral()) {
      if (open != null) {
        followWriteFault(open);
      }
      measure(open, set.setup.data());
    } else if (drive.known().role() == Role.DRAINED) {
      drive.close();
      measureForIndex();
    } else if (isItself(open == null && adopts)) {
      if (open != null) {
        requireSame(open.store);
        noteUse(open.store);
        probeIfDue(open.store);
        measure(open, open.store);
        followWriteFault(open);
      } else if (closed.isDone() && set.time() >= retryAt) {
        open();
      }
    }
  }

  /** Keeps the drive out of service, but readable, for as long as it takes no writes. */
  private void followWriteFault(OpenDrive open) {
    if (openedReadOnly && probeFault.isEmpty()) {
      // The next look opens it again, with an exclusive lock.
      drive.close();
      return;
    }
    long changes = open.disk.changes();
    drive.setWriteFault(open, probeFault.or(open::writeFault));
    if (changes != reportedChanges) {
      reportedChanges = changes;
      set.changed(true);
    }
    if (openingUnreported) {
      reportOpened();
    }
  }

  /** Calls {@link DriveSetup#dataOpened}, which writes, as soon as the drive takes writes. */
  void reportOpened() {
    boolean writable = drive.open() != null;
    openingUnreported = !writable;
    if (writable) {
      set.setup.dataOpened().run();
    }
  }

  /**
   * Measures the free space of a drained data folder, which still holds the index. A failure is
   * only logged, because the index has its own watch.
   */
  private void measureForIndex() {
    try {
      if (drive.folder.isData()) {
        measure(null, drive.folder.path());
      }
    } catch (IOException gone) {
      LOG.debug("cannot look at {}: {}", drive, Reason.of(gone));
    }
  }

  private boolean isItself(boolean mayBeNew) throws IOException {
    var id = drive.known().id();
    var found = set.setup.inspect(drive.folder);
    if (found.id().filter(other -> !other.equals(id)).isPresent()) {
      drive.takeOut(State.FOREIGN, "its folder has drive " + found.id().get() + " of this node");
      return false;
    }
    // A cluster node's data folder gets its identity whatever was found: the start has checked that
    // folder already, and the other nodes can refill its store.
    if (mayBeNew && (found.isAdoptable() || drive.folder.isData() && !set.setup.standalone())) {
      set.setup.guard().adopt(drive.folder.path());
      drive.folder.stamp(set.identity(id));
      return true;
    }
    if (found.state() == State.FAILING) {
      throw new IOException(found.reason());
    }
    if (found.state() != State.SERVING) {
      drive.takeOut(found.state(), found.reason());
    }
    return found.state() == State.SERVING;
  }

  /**
   * Fails if another folder has taken the place of the store's, as when a copy or snapshot is
   * mounted there. The store would otherwise go on using the open files of the old folder.
   */
  private void requireSame(Path store) throws IOException {
    var now = Files.readAttributes(store, BasicFileAttributes.class).fileKey();
    if (inode != null && !inode.equals(now)) {
      throw new IOException("a copy or a snapshot has taken its place");
    }
    inode = now;
  }

  /**
   * Counts the drive as in use if its content has changed or its folder is no longer writable. An
   * idle drive that has become read-only is so noticed without waiting for its hourly trial write.
   */
  private void noteUse(Path store) {
    long stored = drive.status().storedBytes();
    if (stored != storedBytes || !Files.isWritable(store)) {
      countAsUsed();
    }
    storedBytes = stored;
  }

  private void probeIfDue(Path store) {
    if (probes.take(set.time()) || probeFault.isPresent()) {
      try {
        set.hardware.probe(drive.folder.path(), store);
        probeFault = Optional.empty();
      } catch (IOException failed) {
        probeFault = Hardware.fault(failed).map(state -> Finding.fault(state, Reason.of(failed)));
      }
    }
  }

  private void open() throws IOException {
    var store = drive.folder.store(drive.known().id());
    probes.force();
    probeIfDue(store);
    written = true;
    if (probeFault.isPresent() && Disk.missingFolder(store).isPresent()) {
      drive.takeOut(probeFault.get().state(), probeFault.get().reason());
      return;
    }
    openedReadOnly = probeFault.isPresent();
    var lock = drive.folder.lock();
    OpenDrive opened;
    try {
      opened = new OpenDrive(drive, set, openStore(store), store, lock);
    } catch (IOException | RuntimeException failed) {
      pause();
      try (var _ = lock) {
        throw failed;
      } catch (Exception cause) {
        throw new IOException(cause);
      }
    }
    fileSystem = null;
    inode = null;
    try {
      requireSame(store);
      measure(opened, store);
    } finally {
      // Opening the store may have included a long recovery, which must not count as a hang.
      lookingSince = set.time();
      servedAt = set.time();
      reportedChanges = opened.disk.changes();
      drive.serve(opened, probeFault.or(opened::writeFault));
    }
    if (drive.folder.isData()) {
      reportOpened();
    }
  }

  private Disk openStore(Path store) throws IOException {
    var setup = set.setup;
    try {
      return Disk.openAmong(
          set.sharing(),
          store,
          setup.clock(),
          setup.disks(),
          setup.system(),
          setup.workers(),
          set.violations);
    } catch (ChunkStoreException failed) {
      if (setup.standalone()) {
        throw failed;
      }
      Disk.setAside(drive.folder.chunks(), setup.clock(), failed);
      drive.folder.stamp(set.identity(drive.known().id()));
      return Disk.openAmong(
          set.sharing(),
          store,
          setup.clock(),
          setup.disks(),
          setup.system(),
          setup.workers(),
          set.violations);
    }
  }

  private void measure(@Nullable OpenDrive open, Path otherwise) throws IOException {
    var measured = fileSystem;
    if (measured == null) {
      var folder = open == null ? otherwise : open.store;
      measured = Files.getFileStore(folder);
      fileSystemName = Hardware.name(measured, folder);
      fileSystem = open == null ? null : measured;
    }
    var disk = Optional.ofNullable(open).map(serving -> serving.disk);
    drive.measured(
        new Drive.Gauge(
            set.hardware.space(drive.folder.path(), measured),
            disk.filter(Disk::isFull).isPresent(),
            disk.filter(Disk::isOutOfInodes).isPresent(),
            disk.filter(Disk::isRoomScarce).isPresent(),
            fileSystemName,
            disk.filter(_ -> set.isSeveral()).map(Disk::state)));
  }
}
