package coffer.node.storage.repair;

import coffer.node.peer.Members;
import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.Scope;
import coffer.node.runtime.dispatch.RepeatedTask;
import coffer.node.runtime.pace.Throttle;
import coffer.node.storage.disk.DamageReports;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.quarantine.Quarantine;
import coffer.node.storage.repair.Comparison.Blob;
import coffer.node.storage.replica.ChunkCalls;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The repair of a node's blobs. It checks that newly committed blobs have arrived, compares the
 * index with the local blobs at start, when the members change and every minute, and fetches
 * missing or damaged blobs from other nodes. It deletes blobs that belong on other nodes once these
 * hold them, and quarantines blobs that no row refers to.
 */
public final class Healing implements DamageReports, AutoCloseable {
  private static final Duration ROUTINE = Duration.ofMinutes(1);

  private final Parts parts;
  private final Members members;
  private final HealingSettings settings;
  private final Clock clock;

  /** One each for new blobs, comparisons and the sweep, since the last two can take hours. */
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(
          3, Thread.ofPlatform().name("coffer-healing-", 0).daemon().factory());

  private final Executor workers;
  private final ComparisonSchedule schedule;
  private final Repairs repairs;
  private final MissingBlobs missing;
  private final Deletions deletions;
  private final Comparisons comparisons;
  private final ClusterSweep sweep;
  private final Departure departure;
  private final AppliedBlobs applied = new AppliedBlobs();
  private final Shortfall shortfall = new Shortfall();
  private final AtomicLong suspected = new AtomicLong();
  private volatile Supplier<Optional<Instant>> scrubbed = Optional::empty;
  private Consumer<String> leftOpen = blobId -> {};
  private volatile BooleanSupplier garbageIsNeeded = () -> false;

  /**
   * What the repair works with.
   *
   * @param list its only view of the index
   * @param copies is started and closed with the repair
   * @param throttle of the copying
   */
  public record Parts(
      LocalBlobs local,
      ChunkCalls calls,
      Members members,
      BlobList list,
      Quarantine quarantine,
      LocalCopies copies,
      Throttle throttle) {}

  /**
   * The progress of the repair.
   *
   * @param missing blobs that are missing or damaged here, or are still being written
   * @param lost further such blobs, which no other node has
   * @param healed blobs copied since the start
   * @param bytes copied since the start
   * @param damaged replicas found damaged since the start
   * @param deleted surplus and unreferenced blobs deleted since the start
   * @param lastFullComparison empty also while blobs may be missing that are not counted
   * @param scrubbed start of the last completed scrub
   */
  public record Progress(
      long missing,
      long lost,
      long healed,
      long bytes,
      long damaged,
      long deleted,
      Optional<Instant> lastFullComparison,
      Optional<Instant> scrubbed) {}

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
    members = parts.members();
    this.settings = settings;
    this.clock = clock;
    this.workers = workers;
    var local = parts.local();
    schedule = new ComparisonSchedule(routine, settings.quiet(), clock);
    var holders = new Holders(parts.calls());
    var copier = new BlobCopier(local, parts.calls(), parts.throttle());
    repairs = new Repairs(holders, copier, workers, settings.parallel(), schedule, shortfall);
    missing = new MissingBlobs(local, members, repairs, shortfall, this::stillOpen);
    var confirmation = new Confirmation(parts.calls());
    deletions = new Deletions(local, members, confirmation, schedule);
    var work =
        new RepairPass.Parts(
            new Comparison(), applied, missing, holders, repairs, shortfall, deletions, clock);
    comparisons = new Comparisons(parts, work, schedule, settings.interval());
    sweep = new ClusterSweep(parts, settings, clock);
    departure = new Departure(local, members, parts.list(), confirmation, workers);
    parts.copies().reportTo(new RepairOfFindings());
    repairs.onCopied(parts.copies()::forget);
  }

  /** Their number is limited by those who use them, and an idle node has none. */
  private static Executor workers() {
    return Executors.newCachedThreadPool(
        Thread.ofPlatform().name("coffer-repair-", 0).daemon().factory());
  }

  /**
   * @param listener receives blobs that rows refer to and that are still being written here; set
   *     before {@link #start}
   */
  public void onOpenBlobs(Consumer<String> listener) {
    leftOpen = listener;
  }

  /** Deletes no blob that nothing refers to while the condition holds, as during a restore. */
  public void keepGarbage(BooleanSupplier needed) {
    garbageIsNeeded = needed;
  }

  /** Sets the source of {@link Progress#scrubbed}. */
  public void scrubbedBy(Supplier<Optional<Instant>> lastScrub) {
    scrubbed = lastScrub;
  }

  /** Starts the repair, with a comparison. */
  public void start() {
    parts.local().catalogue().onCorrection(blobId -> schedule.again());
    repeat("checking new blobs", this::followUp);
    repeat("healing", this::compare);
    repeat("the sweep", () -> sweep.run(garbageIsNeeded));
    parts.copies().start();
  }

  private void repeat(String name, Runnable work) {
    threads.scheduleWithFixedDelay(new RepeatedTask(name, work), 1, 1, TimeUnit.SECONDS);
  }

  /** Reports that a row that refers to the blob was applied here. Never blocks. */
  public void applied(Scope scope, String blobId) {
    check(scope, blobId, clock.instant().plus(settings.settle()));
  }

  private void check(Scope scope, String blobId, Instant due) {
    if (share().contains(scope, blobId) && !applied.add(scope, blobId, due)) {
      schedule.again();
    }
  }

  /** Requests a full comparison now. */
  public void requestComparison() {
    schedule.atOnce();
    sweep.request();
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
  public void suspect(String blobId, String goodNodeId) {
    // A replica that its writer is still sending is checked once its row is applied.
    if (!parts.local().isOpen(blobId) && !goodNodeId.equals(members.self().nodeId())) {
      var sources =
          comparisons.others().stream()
              .sorted(Comparator.comparing(member -> !member.nodeId().equals(goodNodeId)))
              .toList();
      if (repairs.add(blobId, sources)) {
        suspected.incrementAndGet();
      }
    }
  }

  /** What this node knows of damage to its copies. */
  public LocalCopies copies() {
    return parts.copies();
  }

  public Progress progress() {
    // First, since the counts are there before a comparison is.
    var compared = schedule.last().filter(last -> parts.list().complete());
    return new Progress(
        shortfall.missing(),
        shortfall.lost(),
        shortfall.healed(),
        shortfall.healedBytes(),
        suspected.get() + parts.copies().found(),
        deletions.count() + sweep.deleted(),
        compared,
        scrubbed.get());
  }

  public Backlog backlog() {
    return shortfall.backlog();
  }

  /**
   * Number of local blobs that belong on other nodes and are not there yet, an estimate if they are
   * many; 0 when this node can be removed.
   */
  public CompletionStage<Integer> unmoved() {
    return departure.unmoved().thenApply(blobs -> Math.clamp(blobs, 0, Integer.MAX_VALUE));
  }

  /** Runs the work that is due, on the caller's thread. */
  void tick() {
    followUp();
    compare();
    sweep.run(garbageIsNeeded);
  }

  private void followUp() {
    var now = clock.instant();
    schedule.membersAre(members.all(), now);
    try {
      for (var due = applied.due(now); !due.isEmpty(); due = applied.due(now)) {
        missing.among(due, this::isNeeded).forEach(repairs::add);
      }
    } catch (RuntimeException failed) {
      // The individual checks are lost, so a comparison replaces them.
      schedule.again();
      throw failed;
    }
  }

  /** A node that was away for a while misses mostly blobs of objects that were overwritten. */
  private boolean isNeeded(Blob blob) {
    return share().contains(blob.scope(), blob.blobId())
        && (!parts.list().complete()
            || parts.list().find(blob.blobId()).filter(ListedBlob::garbage).isEmpty());
  }

  private void compare() {
    schedule.membersAre(members.all(), clock.instant());
    try {
      comparisons.run();
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  private Share share() {
    return new Share(members.self(), members.all());
  }

  private void stillOpen(Blob blob) {
    leftOpen.accept(blob.blobId());
    applied(blob.scope(), blob.blobId());
  }

  private final class RepairOfFindings implements LocalCopies.Listener {
    @Override
    public void damaged(String blobId) {
      repairs.add(blobId, comparisons.others());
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
      check(scope, blobId, clock.instant());
    }
  }

  /** Stops the repair; unfinished copies are started over next time. */
  @Override
  public void close() {
    threads.shutdownNow();
    parts.copies().close();
    if (workers instanceof ExecutorService service) {
      service.shutdownNow();
    }
  }
}
