package coffer.node.storage.drive;

import coffer.metrics.CallTimes;
import coffer.node.peer.partition.Catalogue;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.placement.PieceId;
import coffer.node.runtime.rocksdb.DatabaseState;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.ReadTarget;
import coffer.node.storage.ShardSums;
import coffer.node.storage.StoredRange;
import coffer.node.storage.Violations;
import coffer.node.storage.disk.Disk;
import coffer.node.storage.disk.FreeSpace;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.drive.DriveStatus.State;
import coffer.node.storage.drive.OpenDrive.Manner;
import coffer.node.storage.file.WriteMode;
import coffer.stage.Reason;
import coffer.stage.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pieces on all drives of a node. The data folder is the first drive; while it is the only one,
 * calls go straight to its {@link Disk}. With several, a piece is on one drive and never beside a
 * sibling, and a drive with a fault is left out of all answers until it is back. One that only
 * refuses writes still answers reads and {@link #pieces}.
 */
public final class Drives implements LocalBlobs, AutoCloseable {
  private final DriveSet set;
  private final DriveList list;
  private final PieceReads reads;
  private final DriveChooser writes;
  private final UnionCatalogue catalogue;
  private final Rebalancer rebalancer;
  private final DriveCommands commands;
  private final FreeSpace home;
  private final SecureRandom random = new SecureRandom();

  private Drives(DriveSet set) throws IOException {
    this.set = set;
    list = new DriveList(set);
    reads = new PieceReads(set);
    writes = new DriveChooser(set);
    catalogue = new UnionCatalogue(set, () -> Optional.ofNullable(only()));
    rebalancer = new Rebalancer(set, list, writes, catalogue);
    commands = new DriveCommands(set, list, rebalancer);
    home = FreeSpace.of(set.setup.home(), set.setup.disks());
  }

  /**
   * Opens the drives that the node knows, and adopts the new ones in its settings. Blocks.
   *
   * @param deferred whether a node with one drive opens its store only when it is first used, which
   *     then blocks
   * @param check runs before the store of a node that knows no further drive is opened or created
   * @throws DriveException if the settings name a folder that cannot be a drive
   * @throws ChunkStoreException if the store of a node that knows no further drive does not open
   */
  public static Drives open(DriveSetup setup, boolean deferred, Runnable check) {
    return open(new DriveSet(setup, DriveTimeouts.USUAL, new Hardware()), deferred, check);
  }

  static Drives open(DriveSet set, boolean deferred, Runnable check) {
    try {
      var drives = new Drives(set);
      drives.list.start(deferred, check);
      drives.onChange(drives.rebalancer::wake);
      drives.rebalancer.wake();
      return drives;
    } catch (IOException failed) {
      throw ChunkStoreException.of(failed);
    } catch (RuntimeException failed) {
      set.close();
      throw failed;
    }
  }

  /** The disk of a node with one drive; else null. */
  private @Nullable Disk only() {
    if (!list.isOpened()) {
      list.openData(false);
    }
    return set.isSeveral() ? null : list.first();
  }

  /** False while the store of a deferred node has not been needed. */
  public boolean isOpened() {
    return list.isOpened();
  }

  /** All drives, the data folder first. Never blocks. */
  public List<DriveStatus> status() {
    return set.all().stream().map(Drive::status).toList();
  }

  /** Resumes the trial writes of idle drives, since somebody asks how they are. Never blocks. */
  public void probeIdleDrives() {
    set.all().forEach(drive -> drive.watch.countAsUsed());
  }

  /** By id, the drives that hold several pieces of one blob, and how many at most. Never blocks. */
  public Map<String, Integer> piecesOfOneBlob() {
    // With one drive, the node counts as a whole, and no pass would end an entry.
    return set.isSeveral() ? set.crowded.mostByDrive() : Map.of();
  }

  /** The latency of the drives in service, by their name and the kind of work. Never blocks. */
  public Map<List<String>, CallTimes> times() {
    var all = new HashMap<List<String>, CallTimes>();
    for (var open : set.inService()) {
      open.disk
          .times()
          .byWork()
          .forEach((work, times) -> all.put(List.of(open.drive.name(), work), times));
    }
    return all;
  }

  /** Adds a listener for changes of the list and of states. It must not block. */
  public void onChange(Runnable listener) {
    set.changeListeners.add(listener);
  }

  /**
   * Makes a new or empty folder a drive, which then takes its share of the pieces. Also takes back
   * a drain, and finds a known drive at another path. Like the next three, it blocks for some
   * seconds at most, and refuses with a {@link DriveException}.
   */
  public DriveStatus add(Path folder) {
    synchronized (list) {
      return commands.add(folder).status();
    }
  }

  /** Begins to move all pieces off a drive, given by its id or path. */
  public DriveStatus drain(String drive) {
    synchronized (list) {
      return commands.drain(drive).status();
    }
  }

  /** Puts a new or empty folder in the place of a drive that is out; by default at its path. */
  public DriveStatus replace(String drive, Optional<Path> folder) {
    synchronized (list) {
      return commands.replace(drive, folder).status();
    }
  }

  /** Forgets a drive that is drained or out of service. Deletes nothing. */
  public void forget(String drive) {
    synchronized (list) {
      commands.forget(drive);
    }
  }

  @Override
  public BlobWriter begin(String blobId, OptionalLong storedBytes) {
    return write(DriveChooser.Way.BEGIN, blobId, storedBytes, Set.of());
  }

  @Override
  public BlobWriter receive(String blobId, OptionalLong storedBytes) {
    return write(DriveChooser.Way.RECEIVE, blobId, storedBytes, Set.of());
  }

  @Override
  public BlobWriter replace(String blobId, OptionalLong storedBytes) {
    return replace(blobId, storedBytes, Set.of());
  }

  @Override
  public BlobWriter replace(String pieceId, OptionalLong storedBytes, Set<String> surplus) {
    return write(DriveChooser.Way.REPLACE, pieceId, storedBytes, surplus);
  }

  private BlobWriter write(
      DriveChooser.Way way, String id, OptionalLong storedBytes, Set<String> surplus) {
    var disk = only();
    if (disk == null || !isCopy(id) || surplus.stream().anyMatch(Drives::isCopy)) {
      return writes.start(way, id, storedBytes, surplus);
    }
    if (id.length() > PieceId.BLOB_DIGITS) {
      return DeferredWriter.refused(
          id, new ChunkStoreException(Kind.CLOSED, "a second copy needs a second drive"));
    }
    return switch (way) {
      case BEGIN -> disk.begin(id, storedBytes);
      case RECEIVE -> disk.receive(id, storedBytes);
      case REPLACE -> disk.replace(id, storedBytes);
    };
  }

  private static boolean isCopy(String id) {
    return PieceId.parse(id) instanceof PieceId.Copy;
  }

  @Override
  public int vacancies(String pieceId, Set<String> surplus) {
    if (only() != null && isCopy(pieceId)) {
      return pieceId.length() > PieceId.BLOB_DIGITS ? 0 : 1;
    }
    return writes.vacancies(BlobId.parse(pieceId).piece(), surplus);
  }

  @Override
  public String newBlobId(OptionalLong storedBytes) {
    return BlobId.create(BlobId.laneFor(storedBytes), set.setup.clock(), random).hex();
  }

  @Override
  public CompletionStage<byte[]> read(String blobId, int chunk) {
    return search(blobId, Manner.REQUEST, drive -> drive.read(blobId, chunk));
  }

  @Override
  public CompletionStage<byte[]> read(String blobId, int chunk, ReadTarget into) {
    return search(blobId, Manner.REQUEST, drive -> drive.read(blobId, chunk, into));
  }

  @Override
  public CompletionStage<byte[]> readRange(String blobId, StoredRange range) {
    return search(blobId, Manner.REQUEST, drive -> drive.readRange(blobId, range));
  }

  @Override
  public CompletionStage<byte[]> readVerified(String blobId, int chunk) {
    return search(blobId, Manner.WORK, drive -> drive.readVerified(blobId, chunk));
  }

  @Override
  public CompletionStage<ShardSums> sums(String shardId) {
    return search(shardId, Manner.WORK, drive -> drive.sums(shardId));
  }

  private <T> CompletionStage<T> search(
      String id, Manner manner, Function<LocalBlobs, CompletionStage<T>> read) {
    var disk = only();
    if (disk != null) {
      return read.apply(disk);
    }
    var timed = Timeline.scope();
    return reads.read(
        id,
        manner,
        timed == null ? read : drive -> Timeline.within(timed, () -> read.apply(drive)));
  }

  @Override
  public boolean readCached(String blobId, long from, byte[] into, int length) {
    var disk = only();
    if (disk != null) {
      return disk.readCached(blobId, from, into, length);
    }
    var drive = reads.likeliest(BlobId.parse(blobId));
    return drive != null && !drive.isSlow() && drive.blobs.readCached(blobId, from, into, length);
  }

  @Override
  public CompletionStage<int[]> held(List<String> blobIds) {
    var disk = only();
    return disk != null ? disk.held(blobIds) : reads.held(blobIds);
  }

  @Override
  public CompletionStage<List<HeldBlob>> pieces(List<String> blobIds) {
    var disk = only();
    return disk != null ? disk.pieces(blobIds) : reads.pieces(blobIds);
  }

  @Override
  public CompletionStage<List<HeldBlob>> piecesInService(List<String> blobIds) {
    var disk = only();
    return disk != null ? disk.pieces(blobIds) : reads.piecesInService(blobIds);
  }

  @Override
  public boolean mayHoldUnflushed() {
    var disk = only();
    return disk != null && disk.fault().isPresent();
  }

  @Override
  public boolean hasReadOnlyDrives() {
    return set.readable().stream().anyMatch(store -> store.drive.open() == null);
  }

  @Override
  public CompletionStage<Void> delete(List<String> blobIds) {
    var disk = only();
    return disk != null ? disk.delete(blobIds) : writes.delete(blobIds, false);
  }

  @Override
  public CompletionStage<Void> deleteAll(List<String> blobIds) {
    var disk = only();
    return disk != null ? disk.deleteAll(blobIds) : writes.delete(blobIds, true);
  }

  @Override
  public int drives() {
    return set.isSeveral() ? (int) set.all().stream().filter(Drive::takesPieces).count() : 1;
  }

  @Override
  public List<String> fullDrives() {
    return !set.isSeveral()
        ? List.of()
        : set.all().stream()
            .filter(drive -> drive.state() == State.FULL)
            .map(
                drive -> drive.folder.isData() ? "the data folder" : drive.folder.path().toString())
            .toList();
  }

  @Override
  public int drivesAbsent() {
    return (int) set.all().stream().filter(Drive::isAbsent).count();
  }

  @Override
  public void onServiceChange(Runnable listener) {
    set.serviceListeners.add(listener);
  }

  @Override
  public void onDamage(Consumer<String> listener) {
    set.damageListeners.add(listener);
  }

  @Override
  public Violations violations() {
    return set.violations;
  }

  @Override
  public Catalogue catalogue() {
    return catalogue;
  }

  @Override
  public boolean isOpen(String blobId) {
    // A write that began while the node had one drive has no claim, so that disk is asked too.
    var data = list.first();
    return data != null && data.isOpen(blobId) || set.claims.isOpen(BlobId.parse(blobId).hex());
  }

  @Override
  public boolean mayBeNew(String blobId) {
    var data = list.first();
    return data != null && data.mayBeNew(blobId) || writes.mayBeNew(blobId);
  }

  /**
   * Fails unless there is room for the bytes. With several drives, one drive must have room for all
   * of them, and the disk of the index must have room for the object's rows.
   */
  @Override
  public void requireRoom(long bytes) {
    var disk = only();
    if (disk != null) {
      disk.requireRoom(bytes);
    } else if (!hasRoom(bytes)) {
      throw new ChunkStoreException(Kind.FULL, "the drives are full");
    }
  }

  /**
   * Whether a drive has room for the bytes, and the index for their rows. If no drive takes pieces
   * and none is full, only the index counts: the drives are away, and that must not be reported as
   * a lack of room.
   */
  private boolean hasRoom(long bytes) {
    boolean anyFull = false;
    for (var drive : set.all()) {
      if (drive.takesPieces() && drive.freeBytes() > bytes) {
        return home.forObjectsElsewhere();
      }
      anyFull |= drive.takesPieces() || drive.state() == State.FULL;
    }
    return !anyFull && home.forObjectsElsewhere();
  }

  /** Whether new objects are refused for lack of room. */
  public boolean isFull() {
    var disk = list.first();
    return set.isSeveral() ? !hasRoom(0) : disk != null && disk.isFull();
  }

  @Override
  public boolean isRoomScarce() {
    var disk = only();
    return disk != null
        ? disk.isRoomScarce()
        : set.choice().seats().stream()
            .anyMatch(drive -> drive.open() != null && drive.gauge().scarce());
  }

  /**
   * Calls {@link Disk#eraseDeleted} on each drive. Blocks.
   *
   * @return a sentence for each place that may still hold deleted blobs
   */
  public List<String> eraseDeleted() throws IOException {
    if (!list.isOpened()) {
      list.openData(false);
    }
    var remains = new ArrayList<String>();
    for (var open : set.inService()) {
      try {
        if (!open.disk.eraseDeleted()) {
          remains.add("drive " + open.drive.name() + " has a table that is damaged or in use");
        }
      } catch (CompletionException failed) {
        // A full or failing drive must not keep the others from being erased.
        remains.add("drive " + open.drive.name() + " cannot be erased: " + Reason.of(failed));
      }
      Disk.setAsideFiles(open.drive.folder.chunks())
          .forEach(file -> remains.add(file + " was set aside as damaged: delete it"));
      try (var setAside = Files.newDirectoryStream(open.drive.folder.path(), "chunks.damaged-*")) {
        setAside.forEach(folder -> remains.add(folder + " was set aside as damaged: delete it"));
      }
    }
    set.all().stream()
        .filter(Drive::isAbsent)
        .forEach(drive -> remains.add("drive " + drive.name() + " is out of service"));
    return remains;
  }

  /** The sum over the databases that are open. */
  public Optional<DatabaseState> database() {
    return set.inService().stream()
        .flatMap(
            open ->
                set.isSeveral()
                    ? open.drive.gauge().database().stream()
                    : Stream.of(open.disk.state()))
        .reduce(DatabaseState::plus);
  }

  /** Whether any drive writes large blobs past the page cache. */
  public boolean writesDirectly() {
    return set.inService().stream().anyMatch(open -> open.disk.writeMode() == WriteMode.DIRECT);
  }

  /** Waits for work in progress, except on drives that hang; later calls fail with CLOSED. */
  @Override
  public void close() {
    rebalancer.close();
    if (list.isOpened()) {
      set.close();
    } else {
      // A store that is being opened must be closed too.
      synchronized (list) {
        set.close();
      }
    }
    rebalancer.awaitEnd();
  }
}
