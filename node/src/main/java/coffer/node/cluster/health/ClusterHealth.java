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
import coffer.node.cluster.status.OverloadReport;
import coffer.node.cluster.status.OwnReport;
import coffer.node.cluster.status.Reachability;
import coffer.node.cluster.status.Readiness;
import coffer.node.cluster.status.RecentReports;
import coffer.node.cluster.status.Reports;
import coffer.node.cluster.status.Safeguards;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.NodeSettings;
import coffer.node.index.IndexNode;
import coffer.node.peer.Member;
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
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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
  private static final Duration RECOUNT = Duration.ofSeconds(3);
  private static final Duration TICK = Duration.ofMillis(500);

  /** Several of Raft's heartbeats. */
  private static final Duration RAFT_HEARD = Duration.ofSeconds(1);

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
  private volatile Supplier<Optional<OverloadReport>> overload = Optional::empty;
  private final OwnReport own;

  /** By node id, the number of its calls at the last tick; for the thread that watches. */
  private final Map<String, Long> callsSeen = new HashMap<>();

  /** May wait for the index and for locks, unlike the one that watches the other nodes. */
  private final ScheduledExecutorService thread = thread("coffer-health");

  private final ScheduledExecutorService reporting = thread("coffer-report");
  private final ScheduledExecutorService watching = thread("coffer-reachability");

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
    var held = new OwnCopies(parts.disk(), parts.healing().copies(), new OwnShare(index));
    copies = new ClusterCopies(held, members, parts.calls(), parts.chunks());
    local = new LocalHealth(parts.settings(), index, held, copies, parts.quarantine(), RECOUNT);
    var peers = new StoreCheck.Peers(parts.calls(), index::caughtUp);
    check = new StoreCheck(local.groups(), copies, members, Optional.of(peers), Optional.empty());
    recent = new RecentReports(members, index::known, System::nanoTime);
    reachability =
        new Reachability(
            members,
            parts.calls(),
            report -> parts.time().observe(report.id(), report.clock()),
            System::nanoTime);
    work =
        new BackgroundWork(
            new BackgroundWork.Parts(
                parts.settings(),
                index,
                local.groups(),
                parts.disk(),
                held.known(),
                parts.pacing(),
                parts.time().dates()));
    pace = new ClusterPace(parts.pacing(), members, parts.calls());
    own = new OwnReport(this::report, reporting, System::nanoTime);
  }

  private static ScheduledExecutorService thread(String name) {
    return Executors.newSingleThreadScheduledExecutor(
        Thread.ofPlatform().name(name).daemon().factory());
  }

  private NodeStatus report() {
    return parts
        .source()
        .own(
            local.findings(),
            background(),
            LevelStatus.of(parts.index().level().levels()),
            reachability.unheard(),
            overload.get());
  }

  /** Starts watching, and answering other nodes. */
  public void start(PeerServer server) {
    server.register(ClusterCopies.PATH, copies);
    server.register(StoreCheck.PATH, check);
    server.register(ClusterStatusSource.PATH, own);
    server.register(ClusterPace.PATH, pace);
    parts.pacing().watchPeers(pace);
    local.takers().forEach(CensusTaker::start);
    startScrubs();
    repeat(watching, "calling the other nodes", () -> watch(server), Reachability.TICK);
    repeat(thread, "watching the health", this::tick, TICK);
    // The first status loads hundreds of classes, which takes seconds on a busy machine.
    thread.execute(() -> StatusPage.json(status(reports(own.last(), reachability.heard()))));
  }

  private void startScrubs() {
    work.start(HealingSettings.usual().scrubPause());
    parts.healing().scrubbedBy(work::scrubbed);
  }

  private static void repeat(
      ScheduledExecutorService on, String name, Runnable work, Duration pause) {
    long millis = pause.toMillis();
    on.scheduleWithFixedDelay(new RepeatedTask(name, work), millis, millis, TimeUnit.MILLISECONDS);
  }

  private void watch(PeerServer server) {
    var _ = own.fresh();
    reachability.tick(node -> hasCalled(node, server) || answersRaft(node), own.last());
    // Here, so that a node does not turn unready while the other thread waits.
    readiness.ready(serves(own.last()));
  }

  private boolean hasCalled(Member node, PeerServer server) {
    long calls = server.callsFrom(node.nodeId());
    return calls > Objects.requireNonNullElse(callsSeen.put(node.nodeId(), calls), 0L);
  }

  private boolean answersRaft(Member node) {
    return !parts.calls().reachable(node)
        && parts.index().replicas().stream()
            .map(replica -> replica.log().silences().getOrDefault(node.raftPeer(), RAFT_HEARD))
            .anyMatch(silence -> silence.compareTo(RAFT_HEARD) < 0);
  }

  private boolean serves(NodeStatus self) {
    var heard = reachability.heard();
    return Readiness.serves(self.id(), reports(self, heard), heard.unjudged());
  }

  private Reports reports(NodeStatus self, Reachability.Heard heard) {
    var byNode = new HashMap<>(heard.byNode());
    byNode.put(self.id(), self);
    return recent.of(byNode, own.isStale() ? heard.recency().withSlow(self.id()) : heard.recency());
  }

  private void tick() {
    var self = own.last();
    var heard = reachability.heard();
    var reports = reports(self, heard);
    for (var taker : local.takers()) {
      taker.assign(
          heard.unjudged().isEmpty()
              ? CensusDuties.of(self.id(), Scope.parse(taker.group()), reports, taker.basis())
              : Optional.empty());
    }
    repair = estimate.next(parts.healing(), parts.pacing());
    local.refresh();
  }

  /** Number of other nodes that are not down. */
  public int reached() {
    return reachability.reached();
  }

  @Override
  public CompletionStage<ClusterStatus> status() {
    // An overloaded node is late enough with its answer. Reports that are old count as slow.
    long wait = overload.get().isPresent() ? 0 : Reachability.WAIT.toMillis();
    return CompletableFuture.allOf(reachability.askAll(), own.fresh().toCompletableFuture())
        .completeOnTimeout(null, wait, TimeUnit.MILLISECONDS)
        .thenApply(_ -> status(reports(own.last(), reachability.heard())));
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
    var heard = reachability.heard();
    return heard.unjudged().isEmpty()
        ? Optional.of(status(reports(own.last(), heard)))
        : Optional.empty();
  }

  @Override
  public void watchOverload(Supplier<Optional<OverloadReport>> source) {
    overload = source;
  }

  @Override
  public boolean ready() {
    if (readiness.ready(false) || readiness.ready(serves(own.last()))) {
      return true;
    }
    // A leader may have been elected since the last report.
    return readiness.ready(serves(report()));
  }

  @Override
  public long missingCopies() {
    return own.last().missingRuns()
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
    watching.shutdownNow();
    thread.shutdownNow();
    reporting.shutdownNow();
    work.close();
    local.close();
  }
}
