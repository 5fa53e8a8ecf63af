package coffer.node.cluster.health;

import coffer.node.cluster.presence.PeerMonitor;
import coffer.node.cluster.presence.PortProbes;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.OwnReport;
import coffer.node.cluster.report.PeerView;
import coffer.node.cluster.report.ReportRoutes;
import coffer.node.index.IndexNode;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCaller;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The report of a cluster's member on itself, and its answers to the nodes that ask for it. The
 * report is built on a thread of its own; see {@link OwnReport}. No method but {@link #build}
 * blocks.
 */
final class MemberReport implements AutoCloseable {
  private static final Duration UNMOVED_PAUSE = Duration.ofSeconds(2);

  /** Stands for a number that is yet to be counted: anything but none. */
  private static final long UNCOUNTED = 1;

  private final NodeHealth.Parts parts;
  private final NodeHealth.Peers peers;
  private final IndexNode index;
  private final ReportAssembly assembly;
  private final ProgressWatch progress;
  private final PeerMonitor monitor;
  private final Workers workers;
  private final PortProbes probes;
  private final OwnReport own;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().name("coffer-report").daemon().factory());

  private volatile boolean stopping;

  /** While this node leaves, the number of its pieces that other nodes still lack. */
  private volatile long unmoved = UNCOUNTED;

  /** The leaders of this node's groups when its last report was begun. */
  private volatile List<Optional<String>> reportedLeaders = List.of();

  MemberReport(
      ReportAssembly assembly,
      NodeHealth.Peers peers,
      ProgressWatch progress,
      PeerMonitor monitor,
      Workers workers) {
    this.assembly = assembly;
    this.peers = peers;
    this.progress = progress;
    this.monitor = monitor;
    this.workers = workers;
    parts = assembly.parts();
    index = parts.index();
    probes =
        new PortProbes(
            () -> PortProbes.targets(last().id(), last().groups(), index.view().all()),
            peers.network(),
            workers);
    own = new OwnReport(this::buildForOthers, thread, System::nanoTime);
  }

  /** Starts to answer, to probe, and to count while this node leaves. */
  void start() {
    peers
        .server()
        .serve(
            List.of(
                ReportRoutes.PLAIN.answerLater((_, _) -> own.answerRoutinely("", this::isCurrent)),
                ReportRoutes.AFTER_PROBES.answerLater(this::answerAfterProbes),
                ReportRoutes.EDITION.answerLater(this::answerRoutinely)));
    probes.start();
    var counting =
        workers.add("counting the blobs to move", this::countUnmoved).retrying(UNMOVED_PAUSE);
    index.events().onMembers(_ -> counting.wakeIn(UNMOVED_PAUSE));
    counting.wakeIn(UNMOVED_PAUSE);
  }

  NodeReport last() {
    return own.last();
  }

  /** As {@link OwnReport#isStale}. */
  boolean isStale() {
    return own.isStale();
  }

  /** As {@link OwnReport#changes}, unless the report is stale or a link fails. */
  OptionalLong steadyState() {
    return own.isStale() || !monitor.failingLinks(probes.failing()).isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(own.changes());
  }

  /** Has a new report built, unless the last one will do. */
  void renew() {
    own.renewUnless(this::isCurrent);
  }

  /** Completes when the ports have been probed, and a new report has been built after that. */
  CompletableFuture<NodeReport> afterProbes() {
    return probes.refresh().thenCompose(_ -> own.fresh());
  }

  /** Reports from now on that this node is about to stop. */
  void announceStop() {
    stopping = true;
  }

  private NodeReport buildForOthers() {
    reportedLeaders = leaders();
    return build();
  }

  /** Builds a report on the caller's thread, which may wait for locks. */
  NodeReport build() {
    boolean leaving = isLeaving();
    if (!leaving) {
      // A decommission can be cancelled and begun again.
      unmoved = UNCOUNTED;
    }
    return assembly.of(
        assembly.local().findings(progress.progress()),
        assembly.local().repair(leaving ? unmoved : 0),
        peers.zoneMembers().getAsInt(),
        peers.table().unheard(),
        new PeerView(monitor.linkFaults(probes.failing()), stopping, parts.services().settings()));
  }

  private List<Optional<String>> leaders() {
    return index.replicas().stream().map(replica -> replica.log().leader()).toList();
  }

  private CompletionStage<byte[]> answerRoutinely(
      PeerCaller caller, ReportRoutes.EditionRequest asked) {
    progress.onQuestion(caller.node(), asked.news());
    return own.answerRoutinely(asked.query(), this::isCurrent);
  }

  private CompletionStage<byte[]> answerAfterProbes(PeerCaller caller, byte[] news) {
    progress.onQuestion(caller.node(), news);
    parts.disk().probeIdleDrives();
    return probes
        .refresh()
        .thenAcceptBoth(parts.shortWrites().settled(), (_, _) -> {})
        .thenCompose(_ -> own.answerAfresh());
  }

  /**
   * Whether a report has the news that others must learn at once: silent nodes, keys and leaders.
   */
  private boolean isCurrent(NodeReport report) {
    return peers.table().unheard().equals(Set.copyOf(report.unheard()))
        && progress.hasLatestKeyChange(report)
        && leaders().equals(reportedLeaders);
  }

  private boolean isLeaving() {
    return index.view().self().state() == Member.State.LEAVING;
  }

  private Duration countUnmoved() throws ExecutionException, InterruptedException {
    if (!isLeaving()) {
      return Worker.IDLE;
    }
    unmoved = parts.healing().get().orElseThrow().unmoved().toCompletableFuture().get();
    return UNMOVED_PAUSE;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
