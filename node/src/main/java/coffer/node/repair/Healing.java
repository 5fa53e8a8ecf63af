package coffer.node.repair;

import coffer.node.blob.disk.DamageReports;
import coffer.node.blob.disk.LocalBlobs;
import coffer.node.blob.replica.ChunkCalls;
import coffer.node.dispatch.RepeatedTask;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.placement.Placement;
import coffer.node.placement.Scope;
import coffer.node.quarantine.Quarantine;
import coffer.node.repair.Comparison.Blob;
import coffer.node.repair.RateLimit.Sleeper;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The repair of a node's blobs. It checks that newly committed blobs have arrived, compares the
 * index with the local blobs at start, when the members change and every hour, scrubs everything
 * stored, and fetches missing or damaged blobs from other nodes. It deletes blobs that belong on
 * other nodes once these hold them, and quarantines blobs that no row refers to.
 */
public final class Healing implements DamageReports, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Healing.class);
  private static final int SUSPECTS_MAX = 10_000;
  private static final Duration LOST_AGAIN = Duration.ofMinutes(1);

  private final LocalBlobs local;
  private final Members members;
  private final BlobReferences index;
  private final Supplier<CompletionStage<Void>> barrier;
  private final HealingSettings settings;
  private final Clock clock;
  private final ScheduledExecutorService thread = thread("coffer-healing");
  private final ComparisonSchedule schedule;
  private final Executor copying;
  private final Repairs repairs;
  private final MissingBlobs missing;
  private final Confirmation confirmation;
  private final Deletions deletions;
  private final LocalCopies copies;
  private final Scrub scrub;

  private final AppliedBlobs applied = new AppliedBlobs();
  private final AtomicLong suspected = new AtomicLong();
  private Consumer<String> leftOpen = blobId -> {};
  private volatile BooleanSupplier garbageIsNeeded = () -> false;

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
   * @param barrier completes when the local rows are at least as new as at the time of the call
   * @param data the data folder, for the list of damaged blobs
   */
  public Healing(
      LocalBlobs local,
      ChunkCalls calls,
      Members members,
      BlobReferences index,
      Supplier<CompletionStage<Void>> barrier,
      Quarantine quarantine,
      Path data,
      HealingSettings settings,
      Clock clock) {
    this(
        local,
        calls,
        members,
        index,
        barrier,
        quarantine,
        Optional.of(data),
        settings,
        clock,
        threads(settings));
  }

  /** With a quarantine and a list of damaged blobs that begin anew with the process. */
  public Healing(
      LocalBlobs local,
      ChunkCalls calls,
      Members members,
      BlobReferences index,
      Supplier<CompletionStage<Void>> barrier,
      HealingSettings settings,
      Clock clock) {
    this(
        local,
        calls,
        members,
        index,
        barrier,
        Deletions.quarantine(local, index, barrier, clock),
        Optional.empty(),
        settings,
        clock,
        threads(settings));
  }

  Healing(
      LocalBlobs local,
      ChunkCalls calls,
      Members members,
      BlobReferences index,
      Supplier<CompletionStage<Void>> barrier,
      Quarantine quarantine,
      Optional<Path> data,
      HealingSettings settings,
      Clock clock,
      Executor copying) {
    this.local = local;
    this.members = members;
    this.index = index;
    this.barrier = barrier;
    this.settings = settings;
    this.clock = clock;
    schedule = new ComparisonSchedule(settings.interval(), settings.quiet(), clock);
    var limit = new RateLimit(settings.bytesPerSecond(), System::nanoTime, Sleeper.THREAD);
    repairs =
        new Repairs(
            new BlobCopier(local, calls, limit),
            copying,
            schedule::soon,
            () -> schedule.within(LOST_AGAIN));
    missing = new MissingBlobs(local, index, members, repairs, this::stillOpen);
    confirmation = new Confirmation(calls);
    deletions = new Deletions(local, members, confirmation, quarantine, settings.grace(), schedule);
    copies = new LocalCopies(local, data);
    copies.reportTo(new RepairOfFindings());
    repairs.onCopied(copies::forget);
    scrub = new Scrub(local, Scrub.allOf(local), settings.scrubBytesPerSecond(), copies, clock);
    this.copying = copying;
  }

  private static Executor threads(HealingSettings settings) {
    return Executors.newFixedThreadPool(
        settings.parallel(), Thread.ofPlatform().name("coffer-repair-", 0).daemon().factory());
  }

  private static ScheduledExecutorService thread(String name) {
    return Executors.newSingleThreadScheduledExecutor(
        Thread.ofPlatform().name(name).daemon().factory());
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

  /** Starts the repair, with a comparison. */
  public void start() {
    thread.scheduleWithFixedDelay(new RepeatedTask("healing", this::tick), 1, 1, TimeUnit.SECONDS);
    copies.start();
    scrub.start(settings.scrubPause());
  }

  /** Reports that a row that refers to the blob was applied here. Never blocks. */
  public void applied(Scope scope, String blobId) {
    if (!applied.add(scope, blobId, clock.instant().plus(settings.settle()))) {
      schedule.again();
    }
  }

  /** Requests a full comparison now. */
  public void requestComparison() {
    schedule.atOnce();
  }

  @Override
  public void suspect(String blobId, String goodNodeId) {
    if (local.isOpen(blobId)) {
      // The writer is still sending this node's replica; it is checked once its row is applied.
      return;
    }
    if (repairs.waiting() < SUSPECTS_MAX && !goodNodeId.equals(members.self().nodeId())) {
      var sources =
          others().stream()
              .sorted(Comparator.comparing(member -> !member.nodeId().equals(goodNodeId)))
              .toList();
      if (repairs.add(blobId, sources)) {
        suspected.incrementAndGet();
      }
    }
  }

  /** What this node knows of damage to its copies. */
  public LocalCopies copies() {
    return copies;
  }

  public Progress progress() {
    return new Progress(
        repairs.missing() + missing.open(),
        repairs.lost(),
        repairs.healed.get(),
        repairs.bytes.get(),
        suspected.get() + copies.found(),
        deletions.count(),
        schedule.last(),
        scrub.last());
  }

  /**
   * Number of local blobs that belong on other nodes and are not there yet; 0 when this node can be
   * removed.
   */
  public CompletionStage<Integer> unmoved() {
    return CompletableFuture.supplyAsync(
        () -> {
          var surplus = compareNow().surplus();
          return surplus.size() - confirmation.confirmed(surplus, members.all()).size();
        },
        thread);
  }

  /** Whether other nodes have everything that this node has, so that it can be removed. */
  public CompletionStage<Boolean> moved() {
    return unmoved().thenApply(left -> left == 0);
  }

  /** Runs the work that is due; called every second. */
  void tick() {
    var now = clock.instant();
    schedule.membersAre(members.all(), now);
    followUp(now);
    deletions.remind(garbageIsNeeded);
    // Blobs that are being copied would be found missing again.
    if (schedule.due(now) && repairs.waiting() == 0) {
      schedule.begun(now);
      try {
        compare(now);
      } catch (RuntimeException failed) {
        schedule.again();
        throw failed;
      }
    }
  }

  private void followUp(Instant now) {
    var all = members.all();
    var self = members.self();
    var blobs =
        applied.due(now).stream()
            .filter(blob -> Comparison.isTarget(blob.scope(), blob.blobId(), all, self))
            .toList();
    try {
      missing.fetch(blobs);
    } catch (RuntimeException failed) {
      // The individual checks are lost, so a comparison replaces them.
      schedule.again();
      throw failed;
    }
  }

  private void compare(Instant now) {
    var found = compareNow();
    // A blob may have been finished while the rows were read.
    var absent = missing.fetchAll(found.missing());
    copies.damaged().stream().filter(blobId -> unneeded(blobId, found)).forEach(copies::forget);
    // The repair of a copy that a reader suspected may have failed.
    repairs.retain(absent).forEach(copies::recheck);
    deletions.deleteSurplus(found.surplus(), now);
    deletions.sweep(found, garbageIsNeeded, now);
    repairs.retryDamaged();
    schedule.ended(now);
    if (!absent.isEmpty()) {
      LOG.info("fetching {} missing blobs", absent.size());
    }
  }

  /**
   * Lists the local blobs first, so that every blob to keep has a row by the time these are read.
   */
  private Comparison compareNow() {
    var here = get(local.blobs());
    get(barrier.get());
    return Comparison.of(here, index, members.all(), members.self());
  }

  private void stillOpen(Blob blob) {
    leftOpen.accept(blob.blobId());
    applied(blob.scope(), blob.blobId());
  }

  private boolean unneeded(String blobId, Comparison found) {
    return found.unknown().contains(blobId)
        || index.isGarbage(new Scope.Region(), blobId)
        || index.isGarbage(new Scope.Zone(members.self().zone()), blobId);
  }

  private final class RepairOfFindings implements LocalCopies.Listener {
    @Override
    public void damaged(String blobId) {
      repairs.addDamaged(blobId, others());
    }

    @Override
    public void mended(String blobId, boolean gone) {
      repairs.forget(blobId);
      if (gone) {
        schedule.again();
      }
    }

    @Override
    public void absent(Scope scope, String blobId) {
      if (!applied.add(scope, blobId, clock.instant())) {
        schedule.again();
      }
    }
  }

  private List<Member> others() {
    return members.all().stream()
        .filter(member -> !Placement.same(member, members.self()))
        .toList();
  }

  private static <T extends @Nullable Object> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  /** Stops the repair; unfinished copies are started over next time. */
  @Override
  public void close() {
    thread.shutdownNow();
    scrub.close();
    copies.close();
    if (copying instanceof ExecutorService service) {
      service.shutdownNow();
    }
  }
}
