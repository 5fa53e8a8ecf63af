package coffer.node.cluster.health;

import coffer.kms.rootkey.RootKeySource;
import coffer.node.cluster.census.CensusTaker;
import coffer.node.cluster.census.OwnCopies;
import coffer.node.cluster.census.OwnShare;
import coffer.node.cluster.check.NodePace;
import coffer.node.cluster.check.Question;
import coffer.node.cluster.check.StoreCheck;
import coffer.node.cluster.status.Background;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.Condition;
import coffer.node.cluster.status.DiskRoom;
import coffer.node.cluster.status.DriveReport;
import coffer.node.cluster.status.LayoutStatus;
import coffer.node.cluster.status.LevelStatus;
import coffer.node.cluster.status.NodeStatus;
import coffer.node.cluster.status.NodeStatus.Group;
import coffer.node.cluster.status.OverloadReport;
import coffer.node.cluster.status.Reports;
import coffer.node.cluster.status.Safeguards;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.NodeSettings;
import coffer.node.folder.mirror.Mirrors;
import coffer.node.index.IndexNode;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Scope;
import coffer.node.runtime.clock.NodeClock;
import coffer.node.runtime.pace.Pacing;
import coffer.node.storage.SuspectChunks;
import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.Drives;
import coffer.node.storage.quarantine.Quarantine;
import coffer.node.storage.repair.Healing;
import coffer.node.storage.repair.LocalCopies;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * The health of a standalone node, in the terms of a cluster of one. It counts its blobs at the
 * start, every hour, when a read fails and when its drives change, and scrubs them at most every
 * day.
 */
public final class StandaloneHealth implements NodeHealth {
  private static final String ID = AloneReport.ID;
  private static final Duration RECOUNT = Duration.ofHours(1);
  private static final Duration SCRUB_PAUSE =
      Duration.ofMillis(Long.getLong("coffer.scrub.pause.ms", Duration.ofDays(1).toMillis()));

  /** The status waits for a count this many times, so that it is known for a small store. */
  private static final int WAITS_MAX = 100;

  private static final Executor AFTER_A_WAIT =
      CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS);

  private final String store;
  private final NodeSettings settings;
  private final IndexNode index;
  private final NodeClock time;
  private final Supplier<LayoutStatus> layouts;
  private final Drives disk;
  private final AloneReport named = new AloneReport();
  private final LocalCopies copies;
  private final LocalHealth local;
  private final StoreCheck check;
  private final BackgroundWork work;
  private final OwnPace pace;
  private final Pacing pacing;
  private final Supplier<Optional<Healing>> healing;
  private final Optional<Mirrors> mirrors;
  private final Optional<String> keyFileSystem;
  private final RepairEstimate estimate = new RepairEstimate();
  private final AtomicBoolean wasRepairing = new AtomicBoolean();
  private volatile Supplier<Optional<OverloadReport>> overload = Optional::empty;

  /**
   * The node's repair, which closes both.
   *
   * @param healing empty while the node has one drive
   */
  public record Repair(LocalCopies copies, Supplier<Optional<Healing>> healing) {}

  /**
   * Starts watching, in the background.
   *
   * @param store its id
   */
  public StandaloneHealth(
      String store,
      NodeSettings settings,
      IndexNode index,
      Drives disk,
      Repair repair,
      Optional<Mirrors> mirrors,
      Supplier<LayoutStatus> layouts,
      Quarantine quarantine,
      Pacing pacing,
      NodeClock time) {
    this.store = store;
    this.layouts = layouts;
    this.mirrors = mirrors;
    keyFileSystem = fileSystemOf(settings.rootKey());
    this.settings = settings;
    this.index = index;
    this.time = time;
    this.disk = disk;
    copies = repair.copies();
    healing = repair.healing();
    this.pacing = pacing;
    var own = new OwnCopies(disk, copies, new OwnShare(index));
    local = new LocalHealth(settings, index, own, own, quarantine, RECOUNT);
    check = new StoreCheck(local.groups(), own, index.view(), Optional.empty(), mirrors);
    work =
        new BackgroundWork(
            new BackgroundWork.Parts(
                settings, index, local.groups(), disk, copies, pacing, time.dates()));
    pace = new OwnPace(pacing);
    start();
  }

  private void start() {
    copies.reportTo(
        new LocalCopies.Listener() {
          @Override
          public void damaged(String blobId) {
            recount();
          }

          @Override
          public void absent(Scope scope, String blobId) {
            recount();
          }
        });
    copies.start();
    assign(index.view().map(), disk.drivesAbsent());
    local.takers().forEach(CensusTaker::start);
    work.start(SCRUB_PAUSE);
  }

  /** Counts anew if the layout or the drives have changed. */
  private void assign(ClusterMap map, int drivesAbsent) {
    for (var taker : local.takers()) {
      var basis = AloneReport.basis(map, Scope.parse(taker.group()), drivesAbsent);
      taker.assign(Optional.of(new CensusTaker.Duty(map, basis)));
    }
  }

  private void recount() {
    local.takers().forEach(CensusTaker::doubt);
  }

  @Override
  public CompletionStage<ClusterStatus> status() {
    // Under overload neither the count nor the waits end in time.
    return counted(overload.get().isPresent() ? 0 : WAITS_MAX);
  }

  private CompletionStage<ClusterStatus> counted(int waits) {
    boolean doubts = copies.hasDoubts();
    var status = statusNow();
    return waits == 0 || (isKnown(status) && !doubts)
        ? CompletableFuture.completedStage(status)
        : CompletableFuture.supplyAsync(() -> waits - 1, AFTER_A_WAIT).thenCompose(this::counted);
  }

  private static boolean isKnown(ClusterStatus status) {
    return status.conditions().stream()
        .noneMatch(one -> one.severity() == Condition.Severity.UNKNOWN);
  }

  private ClusterStatus statusNow() {
    var map = index.view().map();
    var reports = new Reports(named.of(map), Map.of(ID, own(map)), Set.of());
    var mirrored = mirrors.map(Mirrors::status);
    boolean keyOnDrive =
        disk.status().stream()
            .anyMatch(drive -> keyFileSystem.equals(Optional.of(drive.fileSystem())));
    var own = new Safeguards(settings.upkeep().minRedundancy(), mirrored, keyOnDrive);
    var status = ClusterStatus.of(store, reports, own).with(layouts.get());
    return mirrored.map(status::with).orElse(status);
  }

  private static Optional<String> fileSystemOf(RootKeySource key) {
    try {
      return key instanceof RootKeySource.KeyFile(var file)
          ? Optional.of(DriveStatus.fileSystemOf(file))
          : Optional.empty();
    } catch (IOException notOnDisk) {
      // A pipe, or a file that was removed once it had been read.
      return Optional.empty();
    }
  }

  private NodeStatus own(ClusterMap map) {
    int absent = disk.drivesAbsent();
    assign(map, absent);
    var censuses =
        local.censuses().stream().flatMap(one -> named.of(one, map, absent).stream()).toList();
    var findings = local.findings(map, absent, censuses);
    var repair = healing.get().map(Healing::progress);
    // The repair learns of a missed write long before the next count.
    long lacking = repair.map(progress -> progress.missing() + progress.lost()).orElse(0L);
    if (wasRepairing.getAndSet(lacking > 0) != (lacking > 0)) {
      local.takers().forEach(CensusTaker::hurry);
    }
    var drives = disk.status();
    return new NodeStatus(
        ID,
        Math.max(
            lacking, censuses.stream().mapToLong(one -> one.lacking().getOrDefault(ID, 0L)).sum()),
        repair.map(Healing.Progress::healed).orElse(0L),
        0,
        censuses.stream().filter(one -> !one.estimated()).count() == local.groups().size()
            && repair.map(progress -> progress.lastFullComparison().isPresent()).orElse(true),
        work.scrubbed().map(Instant::toEpochMilli).orElse(0L),
        index.replicas().stream().map(StandaloneHealth::group).toList(),
        time.reading(),
        null,
        settings.rootKey().isLost(),
        DiskRoom.of(drives),
        findings,
        background(),
        LevelStatus.of(index.level().levels()),
        drives.stream().map(DriveReport::of).toList(),
        List.of(),
        overload.get().orElse(null));
  }

  private static Group group(IndexNode.Replica replica) {
    return new Group(
        replica.group(),
        replica.log().leadership().leader() ? ID : "",
        replica.rows().applied().index(),
        List.of(ID),
        List.of());
  }

  @Override
  public Optional<ClusterStatus> recent() {
    return Optional.of(statusNow());
  }

  @Override
  public void watchOverload(Supplier<Optional<OverloadReport>> source) {
    overload = source;
  }

  @Override
  public boolean ready() {
    return true;
  }

  @Override
  public long missingCopies() {
    return own(index.view().map()).missingRuns();
  }

  @Override
  public long damagedCopies() {
    return healing.get().map(running -> running.progress().damaged()).orElseGet(copies::found);
  }

  @Override
  public Background background() {
    return work.report(
        healing.get().flatMap(running -> estimate.next(running, pacing)), local.move());
  }

  @Override
  public CompletionStage<NodePace.All> pace(Question.Pace asked) {
    var answer =
        pace.answer(StatusPage.place(named.of(index.view().map()).members().getFirst()), asked);
    return CompletableFuture.completedStage(new NodePace.All(List.of(answer)));
  }

  @Override
  public SuspectChunks suspects() {
    return local.suspects();
  }

  @Override
  public StoreCheck check() {
    return check;
  }

  @Override
  public void close() {
    work.close();
    local.close();
  }
}
