package coffer.node.storage.drive;

import coffer.node.peer.partition.Catalogue;
import coffer.node.runtime.rocksdb.DatabaseState;
import coffer.node.storage.disk.FreeSpace;
import coffer.node.storage.drive.DriveStatus.State;
import coffer.node.storage.drive.KnownDrive.Role;
import coffer.stage.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of one drive. No method blocks: its {@link DriveWatch} examines the drive itself, and
 * reports here.
 *
 * <p>A drive has a role, which the operator chooses and {@link KnownDrives} saves, and a store,
 * which is open or closed depending on the drive's health. A fault does not change the role.
 *
 * <h2>Roles</h2>
 *
 * <p>A new drive begins as {@code FILLING}, and the data folder as {@code ACTIVE}.
 *
 * <ul>
 *   <li>{@code FILLING} to {@code ACTIVE}: a pass of the {@link Rebalancer} ends with no failed
 *       move to retry.
 *   <li>{@code FILLING} or {@code ACTIVE} to {@code DRAINING}: the operator drains it.
 *   <li>{@code DRAINING} to {@code FILLING}: the operator adds it again.
 *   <li>{@code DRAINING} to {@code DRAINED}: a pass finds no piece, writer or mirror left on it.
 *       Its watch then closes the store.
 * </ul>
 *
 * <p>{@code DRAINED} is final for this object. Adding a drained drive again, or replacing any
 * drive, creates a new object.
 *
 * <h2>States of the store</h2>
 *
 * <ul>
 *   <li><b>Closed:</b> {@link #open} and {@link #readable} are both null. Every drive begins so.
 *   <li><b>In service:</b> both return the store.
 *   <li><b>Reads only:</b> only {@link #readable} returns it. The drive has a fault and is out of
 *       service, but reads can still use its pieces.
 * </ul>
 *
 * <p>These methods change the state:
 *
 * <ul>
 *   <li>{@link #serve}: from closed to in service, or to reads only if the drive takes no writes.
 *       The watch does this again by itself after a fault, once the folder has the right identity.
 *   <li>{@link #setWriteFault}: between in service and reads only, as writes fail and work again.
 *   <li>{@link #takeOut}: from any state to closed, with a fault. The folder is missing, empty or
 *       foreign, the drive hangs, or its calls keep failing. Calls in progress fail. This happens
 *       only if {@link DriveSet#isSeveral} is true.
 *   <li>{@link #close}: from any state to closed, without a new fault. The drive is drained or
 *       stopped, or was opened while it took no writes and must be opened again with an exclusive
 *       lock.
 * </ul>
 *
 * <h2>The state in the status</h2>
 *
 * <p>{@link #state} is the first of these that applies: {@code DRAINED}, the state of the fault,
 * {@code DRAINING}, {@code FULL}, {@code SERVING}. So a drive whose store has yet to be opened can
 * be {@code SERVING}, and only {@link #open} tells whether it can be used.
 */
final class Drive implements DriveChoice.Seat {
  private static final Logger LOG = LoggerFactory.getLogger(Drive.class);

  /**
   * The number of different pieces whose calls must fail within a minute to take the drive out of
   * service. Fewer failures may come from one bad sector.
   */
  static final int FAILED_PIECES_MAX = 8;

  private static final Duration FAILURES_KEPT = Duration.ofMinutes(1);

  /**
   * The faults that an inspection of the folder does not show. A drive with one of these could be
   * reopened and fail again at once, so its watch pauses first.
   */
  private static final Set<State> UNSOUND = Set.of(State.READ_ONLY, State.HUNG, State.FAILING);

  /**
   * The remembered size of a drive changes only if it is off by more than one part in this many.
   * Some file systems report another size after every write, and the size decides where pieces
   * belong.
   */
  private static final int SIZE_PARTS = 10;

  /** The last measurement. */
  record Gauge(
      Hardware.Space space,
      boolean full,
      boolean outOfInodes,
      boolean scarce,
      String fileSystem,
      Optional<DatabaseState> database) {}

  private record Condition(State state, String reason, Instant since) {}

  final DriveFolder folder;
  final DriveWatch watch;
  private final DriveSet set;
  private final long seed;
  private final AtomicLong errors = new AtomicLong();
  private final Map<String, Instant> failedPieces = new HashMap<>();

  private volatile KnownDrive known;
  private volatile @Nullable OpenDrive open;
  private volatile @Nullable OpenDrive readable;
  private volatile Gauge gauge;
  private volatile Condition condition;
  private volatile Catalogue.Totals lastTotals = new Catalogue.Totals(0, 0);
  private volatile String stuck = "";
  private volatile DrainProgress progress = DrainProgress.NONE;
  private @Nullable Finding fault;

  Drive(KnownDrive known, boolean isData, DriveSet set) {
    this.known = known;
    this.set = set;
    folder = new DriveFolder(known.path(), isData);
    seed = HexFormat.fromHexDigitsToLong(known.seed());
    gauge =
        new Gauge(
            new Hardware.Space(known.totalBytes(), 0), false, false, false, "", Optional.empty());
    condition = new Condition(present(), "", set.setup.clock().instant());
    watch = new DriveWatch(this, set);
  }

  KnownDrive known() {
    return known;
  }

  /** Its name in metrics and traces, as in the status. */
  String name() {
    return folder.isData() ? DriveStatus.DATA_FOLDER : known.path().toString();
  }

  /** Returns the drive's store, or null while the drive is out of service. */
  @Nullable OpenDrive open() {
    return open;
  }

  /**
   * Its store while that is open, even if the drive is out of service because it takes no writes.
   */
  @Nullable OpenDrive readable() {
    return readable;
  }

  Gauge gauge() {
    return gauge;
  }

  State state() {
    return condition.state();
  }

  /** Whether lookups may omit this drive's pieces, because it has a fault or has just stalled. */
  boolean isAbsent() {
    var serving = open;
    return serving == null ? state().isFault() : serving.wasStalled();
  }

  /**
   * Whether the drive has a fault that began after the given time, so that a piece written at that
   * time may be on it.
   */
  boolean isAwaySince(Instant time) {
    var now = condition;
    return now.state().isFault() && now.since().isAfter(time);
  }

  @Override
  public long seed() {
    return seed;
  }

  @Override
  public long totalBytes() {
    return known.totalBytes();
  }

  @Override
  public long freeBytes() {
    var space = gauge.space();
    return Math.max(0, space.freeBytes() - FreeSpace.reserveOf(space.totalBytes()));
  }

  @Override
  public boolean takesPieces() {
    return open != null && !gauge.full() && !known.role().isLeaving();
  }

  @Override
  public boolean isFilling() {
    return known.role() == Role.FILLING;
  }

  void become(Role role) {
    stuck = "";
    update(() -> known = known.as(role));
  }

  /** Says why its drain cannot finish. */
  void stuck(String why) {
    stuck = why;
  }

  void measured(Gauge now) {
    var serving = open;
    if (serving != null && known.role() == Role.DRAINING) {
      progress =
          progress.with(serving.blobs.catalogue().totals().blobs(), set.setup.clock().instant());
    }
    update(
        () -> {
          gauge = now;
          long total = now.space().totalBytes();
          if (Math.abs(total - known.totalBytes()) > total / SIZE_PARTS) {
            known = known.sized(total);
          }
        });
  }

  /**
   * @param writeFault why it serves only reads, if so
   */
  void serve(OpenDrive opened, Optional<Finding> writeFault) {
    update(
        () -> {
          readable = opened;
          failedPieces.clear();
          apply(opened, writeFault);
        });
  }

  /**
   * Restricts the drive to reads, or puts it back in service if there is no write fault. Does
   * nothing if the given store has been closed meanwhile.
   */
  void setWriteFault(OpenDrive store, Optional<Finding> writeFault) {
    update(
        () -> {
          if (store.equals(readable)) {
            apply(store, writeFault);
          }
        });
  }

  private void apply(OpenDrive store, Optional<Finding> writeFault) {
    fault = writeFault.orElse(null);
    open = writeFault.isEmpty() ? store : null;
  }

  /**
   * Takes the drive out of service and fails its calls in progress. If it is out already, only the
   * state and the reason change.
   */
  void takeOut(State state, String reason) {
    end(Finding.fault(state, reason));
  }

  /** Closes its store, if it is open, without calling that a fault. */
  void close() {
    end(null);
  }

  private void end(@Nullable Finding why) {
    var ended = new ArrayList<OpenDrive>();
    update(
        () -> {
          var was = readable;
          if (was != null) {
            lastTotals = was.blobs.catalogue().totals();
            watch.ended(was, why != null && UNSOUND.contains(why.state()));
            ended.add(was);
          }
          open = null;
          readable = null;
          fault = why == null ? fault : why;
        });
    ended.forEach(OpenDrive::end);
  }

  /**
   * Counts an I/O error. Unreadable sectors alone never take a drive out of service, because its
   * other pieces are still needed.
   */
  void countError() {
    errors.incrementAndGet();
    watch.probeSoon();
  }

  /** Counts a call that has failed for another reason than damage. */
  void failed(String piece, Throwable failure) {
    countError();
    if (set.isSeveral() && Hardware.fault(failure).isPresent() && isFailing(piece)) {
      takeOut(State.FAILING, "its calls fail: " + Reason.of(failure));
    }
  }

  private synchronized boolean isFailing(String piece) {
    var now = set.setup.clock().instant();
    failedPieces.values().removeIf(then -> then.isBefore(now.minus(FAILURES_KEPT)));
    if (failedPieces.size() < FAILED_PIECES_MAX) {
      failedPieces.put(piece, now);
    }
    return open != null && failedPieces.size() == FAILED_PIECES_MAX;
  }

  private void update(Runnable change) {
    Condition before;
    Condition after;
    boolean readsChanged;
    synchronized (this) {
      before = condition;
      boolean wasReadable = readable != null;
      change.run();
      readsChanged = wasReadable != (readable != null);
      var state = present();
      after =
          new Condition(
              state,
              fault != null && state.isFault() ? fault.reason() : "",
              state == before.state() ? before.since() : set.setup.clock().instant());
      condition = after;
    }
    if (after.state() != before.state()) {
      if (after.state().isFault()) {
        LOG.error("{} is {} and out of service: {}", this, after.state().label(), after.reason());
      } else if (set.isSeveral()) {
        LOG.info("{} is {}", this, after.state().label());
      }
      set.changed(before.state().inService() != after.state().inService());
    }
    if (readsChanged && before.state().isFault() && after.state().isFault()) {
      // The drive stays out of service, but its pieces have become readable or unreadable, so the
      // blobs must be counted again.
      set.changed(true);
    }
  }

  private State present() {
    if (known.role() == Role.DRAINED) {
      return State.DRAINED;
    }
    if (fault != null) {
      return fault.state();
    }
    if (known.role() == Role.DRAINING) {
      return State.DRAINING;
    }
    return gauge.full() ? State.FULL : State.SERVING;
  }

  DriveStatus status() {
    var now = condition;
    var serving = readable;
    var totals = serving == null ? lastTotals : serving.blobs.catalogue().totals();
    var measured = gauge;
    return new DriveStatus(
        known.id(),
        known.path(),
        folder.isData(),
        now.state(),
        switch (now.state()) {
          case DRAINING -> stuck;
          case FULL -> measured.outOfInodes() ? DriveStatus.NO_INODES : "";
          default -> now.reason();
        },
        now.since(),
        known.role().isLeaving(),
        measured.space().totalBytes(),
        measured.space().freeBytes(),
        totals.blobs(),
        totals.storedBytes(),
        measured.fileSystem(),
        errors.get(),
        now.state() == State.DRAINING
            && !stuck.isEmpty()
            && progress.hasStalled(now.since(), set.setup.clock().instant()));
  }

  @Override
  public String toString() {
    return "drive " + known.id() + " at " + known.path();
  }
}
