package coffer.node.cluster.health;

import coffer.node.cluster.census.Census;
import coffer.node.cluster.census.CensusTaker;
import coffer.node.cluster.census.ClusterCopies;
import coffer.node.cluster.census.OwnCopies;
import coffer.node.cluster.census.OwnShare;
import coffer.node.cluster.check.NodePace;
import coffer.node.cluster.check.Question;
import coffer.node.cluster.check.StoreCheck;
import coffer.node.cluster.status.Activity;
import coffer.node.cluster.status.Background;
import coffer.node.cluster.status.CensusDuties;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.ClusterStatusSource;
import coffer.node.cluster.status.LayoutStatus;
import coffer.node.cluster.status.LevelStatus;
import coffer.node.cluster.status.NodeStatus;
import coffer.node.cluster.status.Reachability;
import coffer.node.cluster.status.Readiness;
import coffer.node.cluster.status.RecentReports;
import coffer.node.cluster.status.Reports;
import coffer.node.cluster.status.Safeguards;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.NodeSettings;
import coffer.node.index.IndexNode;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerServer;
import coffer.node.peer.placement.Scope;
import coffer.node.runtime.clock.NodeClock;
import coffer.node.runtime.dispatch.RepeatedTask;
import coffer.node.runtime.pace.Pacing;
import coffer.node.storage.SuspectChunks;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.quarantine.Quarantine;
import coffer.node.storage.repair.Healing;
import coffer.node.storage.repair.HealingSettings;
import coffer.node.storage.replica.ChunkCalls;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The health of a cluster. Each node looks after its own copies; once one of them lacks any or is
 * silent, one node of each group counts what is left of the blobs.
 */
public final class ClusterHealth implements NodeHealth {
  private static final Duration CALL_PAUSE = Duration.ofSeconds(3);
  private static final Duration TICK = Duration.ofMillis(500);

  private final Parts parts;
  private final ClusterCopies copies;
  private final LocalHealth local;
  private final StoreCheck check;
  private final RecentReports recent;
  private final Reachability reachability;
  private final BackgroundWork work;
  private final ClusterPace pace;
  private final RepairEstimate estimate = new RepairEstimate();
  private volatile Optional<Activity> repair = Optional.empty();
  private final Readiness readiness = new Readiness(System::nanoTime);
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("coffer-health").daemon().factory());

  /**
   * The parts of the node that its health is taken from.
   *
   * @param time is told the clocks of the other nodes
   */
  public record Parts(
      String cluster,
      NodeSettings settings,
      IndexNode index,
      LocalBlobs disk,
      PeerCalls calls,
      ChunkCalls chunks,
      ClusterStatusSource source,
      Healing healing,
      Supplier<LayoutStatus> layouts,
      Quarantine quarantine,
      NodeClock time,
      Pacing pacing) {}

  public ClusterHealth(Parts parts) {
    this.parts = parts;
    var index = parts.index();
    var members = index.view();
    var own = new OwnCopies(parts.disk(), parts.healing().copies(), new OwnShare(index));
    copies = new ClusterCopies(own, members, parts.calls(), parts.chunks());
    local = new LocalHealth(parts.settings(), index, own, copies, parts.quarantine(), CALL_PAUSE);
    var peers = new StoreCheck.Peers(parts.calls(), index::caughtUp);
    check = new StoreCheck(local.groups(), copies, members, Optional.of(peers), Optional.empty());
    recent = new RecentReports(members, index::known);
    reachability =
        new Reachability(
            members,
            parts.calls(),
            ClusterStatusSource.PATH,
            this::answered,
            node -> recent.heard(node, Optional.empty()));
    work =
        new BackgroundWork(
            new BackgroundWork.Parts(
                parts.settings(),
                index,
                local.groups(),
                parts.disk(),
                own.known(),
                parts.pacing(),
                parts.time().dates()));
    pace = new ClusterPace(parts.pacing(), members, parts.calls());
    parts
        .source()
        .include(local::findings, this::background, () -> LevelStatus.of(index.level().levels()));
  }

  private void answered(String node, byte[] answer) {
    var report = StatusPage.parse(answer, NodeStatus.class);
    parts.time().observe(node, report.clock());
    recent.heard(node, Optional.of(report));
  }

  /** Starts watching, and answering other nodes. */
  public void start(PeerServer server) {
    server.register(ClusterCopies.PATH, copies);
    server.register(StoreCheck.PATH, check);
    server.register(ClusterStatusSource.PATH, parts.source());
    server.register(ClusterPace.PATH, pace);
    parts.pacing().watchPeers(pace);
    local.takers().forEach(CensusTaker::start);
    startScrubs();
    repeat("calling the other nodes", reachability::check, CALL_PAUSE);
    repeat("watching the health", this::tick, TICK);
  }

  private void startScrubs() {
    var grace = parts.settings().lifecycle().garbageGrace();
    work.start(HealingSettings.usual(grace).scrubPause());
    parts.healing().scrubbedBy(work::scrubbed);
  }

  private void repeat(String name, Runnable work, Duration pause) {
    long millis = pause.toMillis();
    thread.scheduleWithFixedDelay(
        new RepeatedTask(name, work), millis, millis, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    var own = parts.source().own();
    var reports = recent.with(own);
    var unasked = recent.unasked();
    boolean serves = Readiness.serves(own.id(), reports, unasked);
    if (readiness.ready(serves) && !serves) {
      // Learn of a new leader before the grace ends.
      reachability.check();
    }
    for (var taker : local.takers()) {
      taker.assign(
          unasked.isEmpty()
              ? CensusDuties.of(own.id(), Scope.parse(taker.group()), reports)
              : Optional.empty());
    }
    repair = estimate.next(parts.healing(), parts.pacing());
    local.refresh();
  }

  /** Number of other nodes that answered the last call. */
  public int reached() {
    return reachability.reached();
  }

  @Override
  public CompletionStage<ClusterStatus> status() {
    return parts.source().reports().thenApply(reports -> status(recent.replacedBy(reports)));
  }

  private ClusterStatus status(Reports reports) {
    return ClusterStatus.of(
            parts.cluster(),
            reports,
            Safeguards.ofCluster(parts.settings().upkeep().minRedundancy()))
        .with(parts.layouts().get());
  }

  @Override
  public Optional<ClusterStatus> recent() {
    return recent.unasked().isEmpty()
        ? Optional.of(status(recent.with(parts.source().own())))
        : Optional.empty();
  }

  @Override
  public boolean ready() {
    if (readiness.ready(false)) {
      return true;
    }
    // A leader may have been elected since the last tick.
    var own = parts.source().own();
    return readiness.ready(Readiness.serves(own.id(), recent.with(own), recent.unasked()));
  }

  @Override
  public long missingCopies() {
    return parts.source().own().missingRuns()
        + local.censuses().stream().mapToLong(Census::onSilentNodes).sum();
  }

  @Override
  public long damagedCopies() {
    return parts.healing().progress().damaged();
  }

  @Override
  public Background background() {
    return work.report(repair, local.move());
  }

  @Override
  public CompletionStage<NodePace.All> pace(Question.Pace asked) {
    return pace.answer(asked);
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
    thread.shutdownNow();
    work.close();
    local.close();
  }
}
