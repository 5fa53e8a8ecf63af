package coffer.node.cluster.health;

import coffer.node.cluster.census.BlobCensus;
import coffer.node.cluster.presence.PeerMonitor;
import coffer.node.cluster.presence.PeerTable;
import coffer.node.cluster.report.CensusDuties;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.Readiness;
import coffer.node.cluster.report.RecentReports;
import coffer.node.cluster.report.Reports;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.index.IndexNode;
import coffer.node.peer.Member;
import coffer.node.peer.route.WireJson;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * The survey of a cluster. One worker drives the {@link PeerMonitor}, and decides from the reports
 * whether this node is ready and keeps up. A second worker gives this node its census duties.
 */
final class MemberSurvey implements HealthSurvey {
  /** The longest pause between two reviews of the census duties. New reports end it sooner. */
  private static final Duration DUTIES_PAUSE = Duration.ofSeconds(1);

  /**
   * The ticks for which a judgement holds at most; {@link RecentReports} expects one every few
   * seconds.
   */
  private static final int STEADY_TICKS = 16;

  /** Several of Raft's heartbeats. */
  private static final Duration RAFT_HEARD = Duration.ofSeconds(1);

  /**
   * @param state what must stay the same for it to hold
   */
  private record Judgement(
      List<Object> state, long tick, Reports reports, boolean cutOff, boolean serves) {}

  private final NodeHealth.Peers peers;
  private final PeerTable table;
  private final IndexNode index;
  private final LocalHealth local;
  private final Function<Reports, ClusterStatus> judge;
  private final Workers workers;
  private final RecentReports recent;
  private final Readiness readiness = new Readiness(System::nanoTime);
  private final ProgressWatch progress;
  private final PeerMonitor monitor;
  private final MemberReport own;

  /** The reports as they were last judged; empty until all nodes have been asked. */
  private volatile Optional<Reports> judged = Optional.empty();

  private final AtomicBoolean judgedAnew = new AtomicBoolean();

  // The worker that drives the monitor owns these two.
  private long ticks;

  /** The last judgement, if the cluster was steady at that time. */
  private Optional<Judgement> steady = Optional.empty();

  MemberSurvey(
      NodeHealth.Parts parts,
      NodeHealth.Peers peers,
      LocalHealth local,
      Function<Reports, ClusterStatus> judge) {
    this.peers = peers;
    this.local = local;
    this.judge = judge;
    table = peers.table();
    index = parts.index();
    workers = parts.workers().group();
    recent = new RecentReports(index.view(), index::known, System::nanoTime);
    progress =
        new ProgressWatch(index, table, parts.time(), local::isDiskStalled, local::isDiskFailing);
    monitor = new PeerMonitor(table, index.view(), peers.calls(), progress);
    var assembly = new ReportAssembly(parts, index.members().orElseThrow(), local);
    own = new MemberReport(assembly, peers, progress, monitor, workers);
  }

  @Override
  public void start() {
    own.start();
    local.start(Duration.ofMinutes(10));
    // It may wait for the index and for locks, unlike the one that watches the other nodes.
    var duties = workers.every(DUTIES_PAUSE, "watching the health", this::reviewDuties);
    workers.every(PeerTable.TICK, "calling the other nodes", () -> watch(duties));
    // The first status loads hundreds of classes, which takes seconds on a busy machine.
    var _ = CompletableFuture.runAsync(() -> WireJson.text(judge.apply(lastReports())));
  }

  private void watch(Worker duties) {
    own.renew();
    monitor.tick(peers.server()::callsFrom, this::answersRaft, own.last());
    if (ticks++ % ProgressWatch.MONITOR_TICKS != 0) {
      return;
    }
    var state = steadyState();
    var judgement =
        steady
            .filter(last -> last.state().equals(state) && ticks - last.tick() < STEADY_TICKS)
            .orElseGet(() -> judgeReports(state, duties));
    steady = state.isEmpty() ? Optional.empty() : Optional.of(judgement);
    progress.tick(judgement.reports(), judgement.cutOff());
    // Here, so that a node does not turn unready while the other worker waits.
    readiness.ready(judgement.serves());
  }

  private boolean answersRaft(Member node) {
    return index.replicas().stream()
        .map(replica -> replica.log().silences().getOrDefault(node.raftPeer(), RAFT_HEARD))
        .anyMatch(silence -> silence.compareTo(RAFT_HEARD) < 0);
  }

  /** All that a judgement depends on; empty unless all nodes are up, and answer at once. */
  private List<Object> steadyState() {
    var others = table.steadyState();
    var self = own.steadyState();
    return others.isEmpty() || self.isEmpty() || !index.known()
        ? List.of()
        : List.of(others, self, index.view().map());
  }

  private Judgement judgeReports(List<Object> state, Worker duties) {
    var self = own.last();
    var heard = heard();
    var reports = reports(self, heard);
    boolean cutOff = isCutOff(self, reports);
    judged = heard.unjudged().isEmpty() ? Optional.of(reports) : Optional.empty();
    judgedAnew.set(true);
    duties.wake();
    boolean serves = !cutOff && Readiness.serves(self.id(), reports, heard.unjudged());
    return new Judgement(state, ticks, reports, cutOff, serves);
  }

  private boolean serves(NodeReport self) {
    var heard = heard();
    var reports = reports(self, heard);
    return !isCutOff(self, reports) && Readiness.serves(self.id(), reports, heard.unjudged());
  }

  private boolean isCutOff(NodeReport self, Reports reports) {
    return Readiness.isCutOff(
        self.id(),
        reports,
        id -> reports.map().member(id).filter(peers.calls()::reachable).isPresent());
  }

  private PeerTable.Heard heard() {
    return table.heard(index.view());
  }

  private Reports lastReports() {
    return reports(own.last(), heard());
  }

  private Reports reports(NodeReport self, PeerTable.Heard heard) {
    var byNode = new HashMap<>(heard.byNode());
    byNode.put(self.id(), self);
    return recent.of(byNode, own.isStale() ? heard.recency().withSlow(self.id()) : heard.recency());
  }

  private void reviewDuties() {
    if (judgedAnew.getAndSet(false)) {
      var self = own.last().id();
      var reports = judged;
      for (var taker : local.takers()) {
        taker.assign(
            reports.flatMap(all -> CensusDuties.of(self, taker.group(), all, taker.basis())));
      }
    }
    local.refresh();
  }

  @Override
  public CompletionStage<Reports> ask(boolean waits) {
    // Reports that are old count as slow.
    return CompletableFuture.allOf(monitor.askAll(), own.afterProbes())
        .completeOnTimeout(null, waits ? PeerTable.WAIT.toMillis() : 0, TimeUnit.MILLISECONDS)
        .thenApply(_ -> lastReports());
  }

  @Override
  public Optional<Reports> recent() {
    var heard = heard();
    return heard.unjudged().isEmpty() ? Optional.of(reports(own.last(), heard)) : Optional.empty();
  }

  @Override
  public boolean ready() {
    if (progress.keys().isOutdated()) {
      return false;
    }
    if (readiness.ready(false) || readiness.ready(serves(own.last()))) {
      return true;
    }
    // A leader may have been elected since the last report.
    return readiness.ready(serves(own.build()));
  }

  @Override
  public long missingCopies() {
    return own.last().missingRuns()
        + local.censuses().stream().mapToLong(BlobCensus::onSilentNodes).sum();
  }

  @Override
  public Optional<KeyFreshness> keys() {
    return Optional.of(progress.keys());
  }

  @Override
  public void announceStop() {
    own.announceStop();
  }

  @Override
  public void close() {
    workers.interrupt();
    own.close();
  }
}
