package coffer.node.storage.repair;

import coffer.node.peer.PeerCalls;
import coffer.node.peer.Responder;
import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.Difference;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.runtime.clock.Intervals;
import coffer.node.runtime.pace.Throttle;
import coffer.node.storage.disk.DamageReports;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.piece.ChunkCalls;
import coffer.node.storage.piece.Pieces;
import coffer.node.storage.rebuild.Rebuilder;
import coffer.node.storage.repair.Tasks.Report;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The repair of a node's pieces, which restores redundancy before a second failure needs it. The
 * package's description has its invariants.
 *
 * <p>It learns of a missing or damaged piece in three ways. It checks that the pieces of each newly
 * committed blob have arrived. It compares the index with the catalogue at the start, when the
 * layout or the drives change, and every minute. And reads and the scrub report what they find. It
 * then builds the piece from any others, which also moves data to a new layout and converts it
 * between copies and codes. Surplus pieces are deleted once the wanted ones are in place.
 */
public final class Healing implements DamageReports, AutoCloseable {
  private static final Duration ROUTINE = Intervals.seconds(60);

  /** The checks of new blobs run every second, and are overdue after this. */
  private static final Duration CHECKS_OVERDUE = Intervals.seconds(5);

  private final Parts parts;
  private final ClusterView view;
  private final HealingSettings settings;
  private final Clock clock;

  private volatile Workers tasks = new Workers();
  private volatile Optional<Worker> comparing = Optional.empty();

  /** The new blobs that were due at this time have been checked. */
  private volatile Instant checkedUpTo;

  private final Executor workers;
  private final ComparisonSchedule schedule;
  private final Repairs repairs;
  private final MissingBlobs missing;
  private final Deletions deletions;
  private final Comparison comparison;
  private final Comparisons comparisons;
  private final RepairHandler handler;
  private final Departure departure;
  private final BlobNotices notices;
  private final AppliedBlobs applied = new AppliedBlobs();
  private final Shortfall shortfall = new Shortfall();
  private final AtomicLong suspected = new AtomicLong();
  private final List<Consumer<String>> openBlobListeners = new CopyOnWriteArrayList<>();

  /**
   * What the repair works with.
   *
   * @param list its only view of the index
   * @param copies is started and closed with the repair
   * @param throttle of the copying
   * @param leads whether this node leads the group of a name, and so tells nodes without a replica
   *     of their new blobs
   */
  public record Parts(
      LocalBlobs local,
      ChunkCalls calls,
      PeerCalls peers,
      ClusterView view,
      BlobList list,
      LocalCopies copies,
      Throttle throttle,
      Predicate<String> leads) {}

  /**
   * The progress of the repair.
   *
   * @param missing pieces that are missing or damaged here, or are still being written
   * @param lost blobs of which too little is left to build further such pieces
   * @param healed pieces built since the start
   * @param bytes copied since the start
   * @param damaged replicas found damaged since the start
   * @param deleted surplus pieces deleted since the start
   * @param lastFullComparison empty also while blobs may be missing that are not counted
   */
  public record Progress(
      long missing,
      long lost,
      long healed,
      long bytes,
      long damaged,
      long deleted,
      Optional<Instant> lastFullComparison) {}

  /**
   * The copying since this process last found nothing missing.
   *
   * @param bytesLeft by the mean length of the missing blobs seen so far
   */
  public record Backlog(long blobsDone, long bytesDone, long blobsLeft, long bytesLeft) {}

  /**
   * @param steady a clock that never jumps
   */
  public Healing(Parts parts, HealingSettings settings, Clock steady) {
    this(parts, settings, steady, ROUTINE, workers());
  }

  /**
   * @param routine the pause between two comparisons
   */
  Healing(Parts parts, HealingSettings settings, Clock clock, Duration routine, Executor workers) {
    this.parts = parts;
    view = parts.view();
    this.settings = settings;
    this.clock = clock;
    this.workers = workers;
    checkedUpTo = clock.instant();
    var local = parts.local();
    schedule = new ComparisonSchedule(routine, settings.quiet(), clock);
    var pieces = new Pieces(local, parts.calls(), view);
    var sources = new RepairSources(pieces, view);
    notices = new BlobNotices(view, parts.peers());
    handler = new RepairHandler(local, view, parts.copies());
    var calls = new RepairCalls(parts.peers(), view, handler);
    var confirmation = new Confirmation(sources, calls);
    deletions = new Deletions(parts, confirmation, handler, schedule, clock);
    var rebuilder = new Rebuilder(local, pieces, parts.throttle(), workers, calls::doubt);
    var outcomes = new Outcomes(shortfall, schedule, clock, this::built);
    var tasks =
        new Tasks(parts, sources, calls, new ShardRescue(parts, rebuilder, outcomes, clock));
    repairs =
        new Repairs(
            new Repairs.Parts(local, tasks, rebuilder, shortfall, outcomes),
            workers,
            settings.parallel());
    missing = new MissingBlobs(local, repairs, shortfall, this::stillOpen);
    comparison = new Comparison(this::needsNoWork);
    var work =
        new RepairPass.Parts(
            comparison, applied, missing, tasks, repairs, shortfall, deletions, clock);
    comparisons = new Comparisons(parts, work, calls, schedule, settings.interval());
    departure = new Departure(parts, confirmation, calls, rebuilder, workers);
    parts.copies().reportTo(new RepairOfFindings());
    parts.copies().disregardGarbageOf(parts.list());
  }

  /**
   * Creates the pool of repair threads. It has no limit, because its users limit their own tasks,
   * and it keeps no threads while the node is idle.
   */
  private static Executor workers() {
    return Executors.newCachedThreadPool(
        Thread.ofPlatform().name("coffer-repair-", 0).daemon().factory());
  }

  /** Adds a listener for blobs that rows refer to and that are still being written here. */
  public void onOpenBlobs(Consumer<String> listener) {
    openBlobListeners.add(listener);
  }

  /** The answers to the repair of other nodes. */
  public List<Responder> responders() {
    var notices = BlobNotices.responders(this::applied, schedule::again);
    return Stream.concat(handler.responders().stream(), notices.stream()).toList();
  }

  /** Starts the repair, with a comparison. */
  public void start(Workers background) {
    var pause = Intervals.seconds(1);
    tasks = background.group();
    parts.local().catalogue().onCorrection(blobId -> schedule.again());
    tasks.every(pause, "checking new blobs", this::followUp);
    var repair = tasks.every(pause, "repair", this::compare);
    tasks.every(pause, "deleting surplus pieces", deletions::run);
    parts.local().onServiceChange(() -> compareForDrives(repair));
    parts.copies().start();
    comparing = Optional.of(repair);
    repair.wake();
  }

  /** Has a comparison that is due begin now, since the map may have changed. Never blocks. */
  public void review() {
    comparing.ifPresent(Worker::wake);
  }

  /** Reports that a row of the group that refers to the blob was applied here. Never blocks. */
  public void appliedIn(String group, String blobId) {
    applied(view.map().directory().scopeOf(group), blobId);
    notices.applied(group, blobId);
  }

  /** Reports that a row refers to the blob now, on this node or another. Never blocks. */
  public void applied(Scope scope, String blobId) {
    comparison.named(blobId);
    check(scope, blobId, clock.instant().plus(settings.settle()));
  }

  private void check(Scope scope, String blobId, Instant due) {
    if (!Share.of(view).pieces(scope, blobId).isEmpty() && !applied.add(scope, blobId, due)) {
      schedule.again();
    }
  }

  /** Requests a full comparison now. */
  public void requestComparison() {
    schedule.atOnce();
    deletions.soon();
  }

  /**
   * Starts a comparison at once after a drive has entered or left service. Blobs lack redundancy
   * until a lost drive's pieces are rebuilt.
   */
  private void compareForDrives(Worker repair) {
    drivesChanged();
    repair.wake();
  }

  void drivesChanged() {
    schedule.changed(clock.instant());
  }

  /**
   * Compares now, and copies what is missing. Blocks. For measurements: the repair must not be
   * started.
   */
  public void compareAndRepair() {
    schedule.atOnce();
    compare();
  }

  @Override
  public void suspect(String pieceId, String goodNodeId) {
    var share = Share.of(view);
    boolean ownWord = goodNodeId.equals(share.node().nodeId()) && share.map().layouts().isEmpty();
    // A piece that its writer is still sending is checked once its row is applied.
    if (!parts.local().isOpen(pieceId)
        && !ownWord
        && repairs.add(Report.of(pieceId, share, Optional.of(goodNodeId)))) {
      suspected.incrementAndGet();
    }
  }

  /** What this node knows of damage to its copies. */
  public LocalCopies copies() {
    return parts.copies();
  }

  public Progress progress() {
    schedule.mapIs(view.map(), clock.instant());
    // This is read before the counts. A comparison sets the counts before it is recorded as ended,
    // so a new comparison is never reported with old counts.
    var compared = schedule.last().filter(last -> parts.list().complete());
    return new Progress(
        shortfall.missing(),
        shortfall.lost(),
        shortfall.healed(),
        shortfall.healedBytes(),
        suspected.get() + parts.copies().found(),
        deletions.count(),
        compared);
  }

  /** Whether new blobs may lack their pieces here unnoticed, as while a drive is slow to answer. */
  public boolean areChecksOverdue() {
    return checkedUpTo.plus(CHECKS_OVERDUE).isBefore(clock.instant());
  }

  public Backlog backlog() {
    return shortfall.backlog();
  }

  /**
   * Number of local pieces that belong on other nodes and are not there yet, an estimate if they
   * are many; 0 when this node can be removed.
   */
  public CompletionStage<Integer> unmoved() {
    return departure.unmoved().thenApply(blobs -> Math.clamp(blobs, 0, Integer.MAX_VALUE));
  }

  /** Runs the work that is due, on the caller's thread. */
  void tick() {
    followUp();
    compare();
    try {
      deletions.run();
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }

  private void followUp() {
    notices.send(parts.leads());
    var now = clock.instant();
    schedule.mapIs(view.map(), now);
    try {
      for (var due = applied.due(now); !due.isEmpty(); due = applied.due(now)) {
        var share = Share.of(view);
        var blobs =
            due.stream()
                .map(
                    one ->
                        new BlobPieces(
                            one.scope(), one.blobId(), 0, share.pieces(one.scope(), one.blobId())))
                .toList();
        missing
            .among(blobs, this::isNeeded)
            .forEach(blob -> repairs.add(new Report(blob, Optional.empty())));
      }
      checkedUpTo = now;
    } catch (RuntimeException failed) {
      // The individual checks are lost, so a comparison replaces them.
      schedule.again();
      throw failed;
    }
  }

  /**
   * Whether a missing blob is worth building: the list names it and not as garbage, or the list is
   * incomplete. A node that was away for a while misses mostly blobs of objects that have been
   * overwritten since. When a leaked key is retired, such a blob may even be deleted before it is
   * checked, and would count as lost.
   */
  private boolean isNeeded(BlobPieces blob) {
    if (!parts.list().complete()) {
      return true;
    }
    var entry = parts.list().find(blob.blobId());
    if (entry.isEmpty() && parts.list().horizon().isPresent()) {
      // The list is on other nodes, and may be behind the notice. A comparison has it catch up.
      schedule.again();
    }
    return entry.filter(listed -> !listed.garbage()).isPresent();
  }

  /** Surplus pieces are left to the deletions. */
  private boolean needsNoWork(Difference difference) {
    return switch (difference.kind()) {
      case MISSING -> false;
      case SURPLUS -> true;
      case UNNAMED, HARMLESS -> !parts.local().isOpen(difference.blobId());
    };
  }

  private void compare() {
    schedule.mapIs(view.map(), clock.instant());
    try {
      comparisons.run();
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  private void built(String pieceId) {
    parts.copies().forget(pieceId);
    deletions.soon();
  }

  private void stillOpen(Scope scope, PieceId piece) {
    openBlobListeners.forEach(listener -> listener.accept(piece.text()));
    applied(scope, piece.blobId());
  }

  private final class RepairOfFindings implements LocalCopies.Listener {
    @Override
    public void damaged(String blobId) {
      repairs.add(Report.of(blobId, Share.of(view), Optional.empty()));
    }

    @Override
    public void mended(String blobId, boolean gone) {
      shortfall.forget(blobId);
      if (gone) {
        schedule.again();
      }
    }

    @Override
    public void absent(Scope scope, String blobId) {
      check(scope, PieceId.blobOf(blobId), clock.instant());
    }
  }

  /** Stops the repair; unfinished copies are started over next time. */
  @Override
  public void close() {
    tasks.interrupt();
    parts.copies().close();
    if (workers instanceof ExecutorService service) {
      service.shutdownNow();
    }
  }
}
