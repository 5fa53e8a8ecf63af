package coffer.node.cluster.health;

import coffer.node.cluster.census.Census;
import coffer.node.cluster.status.CensusDuties;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.NodeStatus;
import coffer.node.cluster.status.OwnReport;
import coffer.node.cluster.status.PeerView;
import coffer.node.cluster.status.PeerView.Link;
import coffer.node.cluster.status.PeerView.Port;
import coffer.node.cluster.status.Reachability;
import coffer.node.cluster.status.Readiness;
import coffer.node.cluster.status.RecentReports;
import coffer.node.cluster.status.ReportRoutes;
import coffer.node.cluster.status.Reports;
import coffer.node.cluster.status.SettingDigests;
import coffer.node.index.IndexNode;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCaller;
import coffer.node.peer.Responder;
import coffer.node.peer.route.WireJson;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The survey of a cluster. Each node looks after its own copies; once one of them lacks any or is
 * silent, one node of each group counts what is left of the blobs.
 */
final class PeerSurvey implements Survey {
  /** The longest pause between two reviews of the census duties. New reports end it sooner. */
  private static final Duration DUTIES_PAUSE = Duration.ofSeconds(1);

  private static final Duration UNMOVED_PAUSE = Duration.ofSeconds(2);

  /**
   * The ticks for which a judgement holds at most; {@link RecentReports} expects one every few
   * seconds.
   */
  private static final int STEADY_TICKS = 16;

  /** Several of Raft's heartbeats. */
  private static final Duration RAFT_HEARD = Duration.ofSeconds(1);

  /** Stands for a number that is yet to be counted: anything but none. */
  private static final long UNCOUNTED = 1;

  private final NodeHealth.Parts parts;
  private final NodeHealth.Peers peers;
  private final IndexNode index;
  private final LocalHealth local;
  private final Function<Reports, ClusterStatus> judge;
  private final Workers workers;
  private final RecentReports recent;
  private final Reachability reachability;
  private final Readiness readiness = new Readiness(System::nanoTime);
  private final OwnReport own;
  private final ProgressWatch progress;
  private final OwnLinks links = new OwnLinks(System::nanoTime);
  private final PortProbes probes;
  private volatile boolean stopping;
  private volatile Optional<Supplier<SettingDigests>> settings = Optional.empty();
  private volatile long unmoved = UNCOUNTED;

  /** The reports as they were last judged; empty until all nodes have been asked. */
  private volatile Optional<Reports> judged = Optional.empty();

  /** By node id, the number of its calls at the last tick; for the thread that watches. */
  private final Map<String, Long> callsSeen = new HashMap<>();

  /**
   * Ids of the nodes that answer, and have called since the last judgement; for the same thread.
   */
  private final Set<String> linked = new HashSet<>();

  private long ticks;

  /** The last judgement, if the cluster was steady at that time; for the same thread. */
  private Optional<Judgement> steady = Optional.empty();

  /** The leaders of this node's groups when its last report was begun. */
  private volatile List<Optional<String>> reportedLeaders = List.of();

  private final AtomicBoolean judgedAnew = new AtomicBoolean();

  /**
   * @param state what must stay the same for it to hold
   */
  private record Judgement(
      List<Object> state, long tick, Reports reports, boolean cutOff, boolean serves) {}

  private final ExecutorService reporting =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().name("coffer-report").daemon().factory());

  PeerSurvey(
      NodeHealth.Parts parts,
      NodeHealth.Peers peers,
      LocalHealth local,
      Function<Reports, ClusterStatus> judge) {
    this.parts = parts;
    this.peers = peers;
    this.local = local;
    this.judge = judge;
    index = parts.index();
    workers = parts.workers().group();
    recent = new RecentReports(index.view(), index::known, System::nanoTime);
    progress = new ProgressWatch(index, local::isDiskStalled, local::isDiskFailing);
    reachability =
        new Reachability(
            index.view(),
            peers.calls(),
            progress::question,
            (report, askedNanos) -> {
              progress.onAnswer(report, askedNanos);
              parts.time().observe(report.id(), report.clock());
            },
            System::nanoTime);
    probes = new PortProbes(this::probedPorts, workers);
    own = new OwnReport(this::reportToOthers, reporting, System::nanoTime);
  }

  private NodeStatus reportToOthers() {
    reportedLeaders = leaders();
    return report();
  }

  private List<Optional<String>> leaders() {
    var leaders = new ArrayList<Optional<String>>();
    index.replicas().forEach(replica -> leaders.add(replica.log().leader()));
    return leaders;
  }

  private NodeStatus report() {
    boolean leaving = isLeaving();
    if (!leaving) {
      // A decommission can be cancelled and begun again.
      unmoved = UNCOUNTED;
    }
    return local.report(
        local.findings(progress.progress()),
        local.repair(leaving ? unmoved : 0),
        peers.zoneMembers().getAsInt(),
        reachability.unheard(),
        new PeerView(
            links.faults(failingLinks(), reachability::isHeardByAny),
            stopping,
            settings.map(Supplier::get).orElse(null)));
  }

  /** All nodes call each other every second, so these calls test the first port of each. */
  private Set<Link> failingLinks() {
    var self = index.view().self().nodeId();
    var failing = new HashSet<>(probes.failing());
    for (var node : index.view().all()) {
      if (!node.nodeId().equals(self) && !peers.calls().reachable(node)) {
        failing.add(new Link(node.nodeId(), Port.CALLS));
      }
    }
    return failing;
  }

  private Map<Link, InetSocketAddress> probedPorts() {
    var targets = OwnLinks.raftTargets(own.last().id(), own.last().groups());
    var addresses = new HashMap<Link, InetSocketAddress>();
    for (var node : index.view().all()) {
      if (targets.contains(node.nodeId())) {
        for (var port : Port.values()) {
          addresses.put(
              new Link(node.nodeId(), port), new InetSocketAddress(node.host(), port.of(node)));
        }
      }
    }
    return addresses;
  }

  private List<Responder> responders() {
    return List.of(
        ReportRoutes.PLAIN.answerLater((_, _) -> own.answerRoutinely("", this::isCurrent)),
        ReportRoutes.AFTER_PROBES.answerLater(this::answerAfterProbes),
        ReportRoutes.EDITION.answerLater(
            (caller, asked) -> {
              progress.onQuestion(caller.node(), asked.news());
              return own.answerRoutinely(asked.query(), this::isCurrent);
            }));
  }

  private CompletionStage<byte[]> answerAfterProbes(PeerCaller caller, byte[] news) {
    progress.onQuestion(caller.node(), news);
    parts.disk().probeIdleDrives();
    return probes
        .refresh()
        .thenAcceptBoth(parts.shortWrites().settled(), (_, _) -> {})
        .thenCompose(_ -> own.answerAfresh());
  }

  /** Whether a report has all that failure detection and revoked keys must not wait for. */
  private boolean isCurrent(NodeStatus report) {
    var unheard = report.unheard();
    return unheard != null
        && reachability.unheard().equals(Set.copyOf(unheard))
        && progress.hasLatestKeyChange(report)
        && leaders().equals(reportedLeaders);
  }

  void watchSettings(Supplier<SettingDigests> source) {
    settings = Optional.of(source);
  }

  /** Reports from now on that this node is about to stop. */
  void announceStop() {
    stopping = true;
  }

  private boolean isLeaving() {
    return index.view().self().state() == Member.State.LEAVING;
  }

  @Override
  public void start() {
    peers.server().serve(responders());
    probes.start();
    local.start(Duration.ofMinutes(10));
    // It may wait for the index and for locks, unlike the one that watches the other nodes.
    var duties = workers.every(DUTIES_PAUSE, "watching the health", this::reviewDuties);
    workers.every(Reachability.TICK, "calling the other nodes", () -> watch(duties));
    var counting =
        workers.add("counting the blobs to move", this::countUnmoved).retrying(UNMOVED_PAUSE);
    index.events().onMembers(_ -> counting.wakeIn(UNMOVED_PAUSE));
    counting.wakeIn(UNMOVED_PAUSE);
    // The first status loads hundreds of classes, which takes seconds on a busy machine.
    var _ = CompletableFuture.runAsync(() -> WireJson.text(judge.apply(lastReports())));
  }

  private void watch(Worker duties) {
    own.renewUnless(this::isCurrent);
    reachability.tick(node -> hasCalled(node) || answersRaft(node), own.last());
    if (ticks++ % ProgressWatch.MONITOR_TICKS != 0) {
      return;
    }
    var state = steadyState();
    var judgement =
        steady
            .filter(last -> last.state().equals(state) && ticks - last.tick() < STEADY_TICKS)
            .orElseGet(() -> judgeReports(state, duties));
    steady = state.isEmpty() ? Optional.empty() : Optional.of(judgement);
    progress.tick(judgement.reports(), linked, judgement.cutOff());
    linked.clear();
    // Here, so that a node does not turn unready while the other thread waits.
    readiness.ready(judgement.serves());
  }

  /** All that a judgement depends on; empty unless all nodes are up, and answer at once. */
  private List<Object> steadyState() {
    var others = reachability.steadyState();
    return others.isEmpty() || own.isStale() || !index.known() || !failingLinks().isEmpty()
        ? List.of()
        : List.of(others, own.changes(), index.view().map());
  }

  private Judgement judgeReports(List<Object> state, Worker duties) {
    var self = own.last();
    var heard = reachability.heard();
    var reports = reports(self, heard);
    boolean cutOff = isCutOff(self, reports);
    judged = heard.unjudged().isEmpty() ? Optional.of(reports) : Optional.empty();
    judgedAnew.set(true);
    duties.wake();
    boolean serves = !cutOff && Readiness.serves(self.id(), reports, heard.unjudged());
    return new Judgement(state, ticks, reports, cutOff, serves);
  }

  KeyFreshness keys() {
    return progress.keys();
  }

  private boolean hasCalled(Member node) {
    long calls = peers.server().callsFrom(node.nodeId());
    boolean called = calls > Objects.requireNonNullElse(callsSeen.put(node.nodeId(), calls), 0L);
    if (called && peers.calls().reachable(node)) {
      linked.add(node.nodeId());
    }
    return called;
  }

  private boolean answersRaft(Member node) {
    return !peers.calls().reachable(node)
        && index.replicas().stream()
            .map(replica -> replica.log().silences().getOrDefault(node.raftPeer(), RAFT_HEARD))
            .anyMatch(silence -> silence.compareTo(RAFT_HEARD) < 0);
  }

  private boolean serves(NodeStatus self) {
    var heard = reachability.heard();
    var reports = reports(self, heard);
    return !isCutOff(self, reports) && Readiness.serves(self.id(), reports, heard.unjudged());
  }

  private boolean isCutOff(NodeStatus self, Reports reports) {
    return Readiness.isCutOff(
        self.id(),
        reports,
        id -> reports.map().member(id).filter(peers.calls()::reachable).isPresent());
  }

  private Reports lastReports() {
    return reports(own.last(), reachability.heard());
  }

  private Reports reports(NodeStatus self, Reachability.Heard heard) {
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

  /** Counts the blobs that other nodes still lack, while this node leaves. */
  private Duration countUnmoved() throws ExecutionException, InterruptedException {
    if (!isLeaving()) {
      return Worker.IDLE;
    }
    unmoved = parts.healing().get().orElseThrow().unmoved().toCompletableFuture().get();
    return UNMOVED_PAUSE;
  }

  @Override
  public CompletionStage<Reports> ask(boolean waits) {
    // Reports that are old count as slow.
    return CompletableFuture.allOf(
            reachability.askAll(), probes.refresh().thenCompose(_ -> own.fresh()))
        .completeOnTimeout(null, waits ? Reachability.WAIT.toMillis() : 0, TimeUnit.MILLISECONDS)
        .thenApply(_ -> lastReports());
  }

  @Override
  public Optional<Reports> recent() {
    var heard = reachability.heard();
    return heard.unjudged().isEmpty() ? Optional.of(reports(own.last(), heard)) : Optional.empty();
  }

  @Override
  public boolean ready() {
    if (keys().isOutdated()) {
      return false;
    }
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
  public int reached() {
    return reachability.reached();
  }

  @Override
  public void close() {
    workers.interrupt();
    reporting.shutdownNow();
  }
}
