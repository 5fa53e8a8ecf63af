package coffer.node.storage.drive;

import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.PieceId;
import coffer.node.runtime.Count;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.drive.DriveStatus.State;
import coffer.node.storage.drive.KnownDrive.Role;
import coffer.stage.Reason;
import coffer.worker.Worker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The worker that moves pieces between a node's drives, in passes over their catalogues: off drives
 * that are drained or nearly full, onto new ones, and apart from siblings and duplicates. A pass
 * holds one page and keeps no position, since the next finds only what is left to do.
 */
final class Rebalancer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Rebalancer.class);
  private static final int PAGE = 512;

  /** Blobs that move at a time, each with a chunk in memory; small ones share flushes. */
  private static final int MOVES_MAX = 8;

  /**
   * The factor between a pass that moved nothing and the pause after it, which keeps such passes
   * from loading the drives.
   */
  private static final int PAUSES = 50;

  /**
   * The part of a pass that does not lengthen the pause after it. On a node that has just started,
   * even a pass over a few blobs may take this long.
   */
  private static final Duration BRIEF = Duration.ofSeconds(2);

  /**
   * Replaces {@link #PAUSES} during a drain, because an operator is waiting. The pauses also stop
   * growing after this many passes that moved nothing.
   */
  private static final int DRAIN_PAUSES = 6;

  private final DriveSet set;
  private final DriveList list;
  private final DriveChooser writes;
  private final UnionCatalogue catalogue;
  private final Worker worker;
  private final Set<Drive> shedding = ConcurrentHashMap.newKeySet();
  private final Set<Drive> onlyDamaged = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean changed = new AtomicBoolean();
  private int idlePasses;
  private long dueAt = System.nanoTime();

  Rebalancer(DriveSet set, DriveList list, DriveChooser writes, UnionCatalogue catalogue) {
    this.set = set;
    this.list = list;
    this.writes = writes;
    this.catalogue = catalogue;
    worker = set.setup.workers().add("moves between drives", this::look);
  }

  /** Schedules a pass soon. It runs only if there may be something to move. */
  void wake() {
    changed.set(true);
    if (set.isSeveral()) {
      worker.wakeIn(set.timeouts.look());
    }
  }

  /** Whether a drain has moved all but damaged pieces. */
  boolean hasOnlyDamage(Drive drive) {
    return drive.state() == State.DRAINING && onlyDamaged.contains(drive);
  }

  private Duration look() throws InterruptedException {
    settleUrgent();
    boolean hasChanged = changed.getAndSet(false);
    idlePasses = hasChanged ? 0 : idlePasses;
    if ((hasChanged || System.nanoTime() - dueAt >= 0) && isNeeded()) {
      long since = System.nanoTime();
      idlePasses = passOrWarn() ? 0 : Math.min(PAUSES, idlePasses + 1);
      long now = System.nanoTime();
      dueAt = idlePasses == 0 ? now : now + pauseNanos(now - since);
    }
    return set.timeouts.look();
  }

  /**
   * Examines the urgent blobs at once. Their siblings may share a drive, whose failure would take
   * several pieces, and the next pass may be hours away.
   */
  private void settleUrgent() throws InterruptedException {
    var blobs = set.pending.takeUrgent();
    if (set.checks.areMovesStopped()) {
      return;
    }
    var moves = new PieceMoves(set, writes, this::sheds);
    try {
      while (!blobs.isEmpty()) {
        moves.settle(catalogue.spread(blobs.getFirst()));
        blobs.removeFirst();
      }
    } catch (ChunkStoreException unanswered) {
      LOG.debug("some blobs are left to the next look: {}", Reason.of(unanswered));
      blobs.forEach(set.pending::addUrgent);
    }
  }

  private long pauseNanos(long passNanos) {
    boolean drains = set.all().stream().anyMatch(drive -> drive.state() == State.DRAINING);
    int most = drains ? DRAIN_PAUSES : PAUSES;
    return Math.max(
        set.timeouts.pauseAfter(Math.min(idlePasses, most)).toNanos(),
        most * (passNanos - BRIEF.toNanos()));
  }

  private boolean isNeeded() {
    shedding.retainAll(set.all());
    onlyDamaged.removeIf(drive -> drive.state() != State.DRAINING);
    boolean needed = set.pending.isPassRequested();
    for (var open : set.inService()) {
      needed |= sheds(open.drive) || open.drive.known().role() != Role.ACTIVE;
    }
    return needed && !set.checks.areMovesStopped();
  }

  private boolean sheds(Drive drive) {
    boolean sheds = set.choice().sheds(drive, shedding.contains(drive));
    if (sheds) {
      shedding.add(drive);
    } else {
      shedding.remove(drive);
    }
    return sheds;
  }

  /** Returns whether anything has moved. */
  private boolean passOrWarn() throws InterruptedException {
    try {
      return pass();
    } catch (RuntimeException failed) {
      set.pending.requestPass();
      boolean passing = OpenDrive.is(Kind.CLOSED, failed) || OpenDrive.is(Kind.BUSY, failed);
      if (!passing && !worker.isStopped()) {
        Worker.recordFailure(failed);
        LOG.warn("cannot move pieces between drives now: {}", Reason.of(failed));
      }
      return false;
    }
  }

  private boolean pass() throws InterruptedException {
    set.pending.passBegins();
    set.crowded.passBegins();
    var roles = new HashMap<OpenDrive, Role>();
    set.inService().forEach(open -> roles.put(open, open.drive.known().role()));
    var moves = new PieceMoves(set, writes, this::sheds);
    var digests = catalogue.digests();
    var places = new Semaphore(MOVES_MAX);
    try (var movers = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        for (int partition = 0; partition < Partitions.COUNT; partition++) {
          if (digests.get(partition).count() > 0) {
            Worker.recordPosition(Partitions.position(partition));
            visit(partition, moves, movers, places);
          }
        }
      } catch (InterruptedException | RuntimeException ended) {
        movers.shutdownNow();
        throw ended;
      }
    }
    set.crowded.passEnded();
    if (moves.hasFailed() || !set.crowded.mostByDrive().isEmpty()) {
      set.pending.requestPass();
    }
    if (moves.moved() > 0) {
      LOG.info("moved {} between drives", Count.of(moves.moved(), "piece"));
    }
    roles.forEach((open, role) -> conclude(open, role, moves));
    return moves.moved() > 0;
  }

  private void visit(int partition, PieceMoves moves, Executor movers, Semaphore places)
      throws InterruptedException {
    var blob = new ArrayList<UnionCatalogue.Spread>();
    var after = Optional.<String>empty();
    do {
      set.setup.throttle().take(0);
      set.checks.requireMovesAllowed();
      var page = catalogue.spread(partition, after, PAGE);
      for (var piece : page) {
        if (!blob.isEmpty() && !piece.id().startsWith(PieceId.blobOf(blob.getFirst().id()))) {
          settle(List.copyOf(blob), moves, movers, places);
          blob.clear();
        }
        blob.add(piece);
      }
      after = page.size() == PAGE ? Optional.of(page.getLast().id()) : Optional.empty();
    } while (after.isPresent());
    settle(blob, moves, movers, places);
  }

  private void settle(
      List<UnionCatalogue.Spread> blob, PieceMoves moves, Executor movers, Semaphore places)
      throws InterruptedException {
    if (!moves.isUnsettled(blob)) {
      return;
    }
    places.acquire();
    movers.execute(
        () -> {
          try {
            moves.settle(blob);
          } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
          } finally {
            places.release();
          }
        });
  }

  /**
   * Makes a filling drive active, or a draining drive drained, if the pass has left nothing to do.
   * A drive whose role or store changed during the pass is skipped, because the pass may have
   * missed pieces.
   */
  private void conclude(OpenDrive open, Role role, PieceMoves moves) {
    var drive = open.drive;
    if (!open.equals(drive.open()) || drive.known().role() != role) {
      return;
    }
    if (role == Role.FILLING && !moves.hasFailed()) {
      list.change(drive, Role.FILLING, Role.ACTIVE);
    } else if (role == Role.DRAINING) {
      var why = obstacles(open, moves);
      if (why.isEmpty()) {
        list.change(drive, Role.DRAINING, Role.DRAINED);
      } else {
        drive.stuck(why);
      }
    }
  }

  /**
   * Returns why a drain cannot finish yet. The text is empty only if the drive holds no piece and
   * no mirror, and nothing is being written to it.
   */
  private String obstacles(OpenDrive open, PieceMoves moves) {
    var drive = open.drive;
    onlyDamaged.remove(drive);
    if (set.claims.isOn(drive) || open.disk.isWriting()) {
      return "an upload that began earlier is still writing to it";
    }
    long pieces = open.blobs.catalogue().totals().blobs();
    long damaged = moves.left(drive, PieceMoves.Obstacle.DAMAGE);
    long unplaced = moves.left(drive, PieceMoves.Obstacle.NO_DRIVE);
    if (pieces > 0 && unplaced > 0) {
      return ("no drive can take %s yet: the others are full, or have a piece of the same blob"
              + " until the repair has converted it to a narrower code")
          .formatted(Count.of(unplaced, "piece"));
    }
    if (pieces <= damaged) {
      pieces = DriveSet.await(open.audit()).blobs();
    }
    if (pieces > damaged) {
      return Count.of(pieces - damaged, "piece") + " could not be moved yet";
    }
    // Repair may have taken a damaged piece away since it was counted. Then the piece that is left
    // is a sound one.
    long failed = Math.min(pieces, moves.left(drive, PieceMoves.Obstacle.FAILURE));
    if (failed > 0) {
      return Count.of(failed, "piece") + " could not be moved yet";
    }
    if (DriveSet.await(open.ask(_ -> drive.folder.hasMirror()))) {
      return "it still has a mirror of the keys and the index";
    }
    if (pieces > 0) {
      onlyDamaged.add(drive);
      return "%s on it cannot be read; repair rebuilds them, or remove the drive without them"
          .formatted(Count.of(pieces, "piece"));
    }
    return "";
  }

  @Override
  public void close() {
    worker.close();
  }

  /**
   * Waits briefly for the worker to end after {@link #close}, so that it does not change the list
   * of drives while the next start reads it.
   */
  void awaitEnd() {
    worker.awaitEnd(set.timeouts.answer());
  }
}
