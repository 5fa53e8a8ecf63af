package coffer.node.cluster.health;

import coffer.kms.key.KeyStates;
import coffer.kms.rootkey.RootKeySource;
import coffer.node.cluster.census.ClusterCopies;
import coffer.node.cluster.check.NodePace;
import coffer.node.cluster.check.Question;
import coffer.node.cluster.check.StoreCheck;
import coffer.node.cluster.presence.PeerTable;
import coffer.node.cluster.report.Background;
import coffer.node.cluster.report.Reports;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.LayoutStatus;
import coffer.node.cluster.status.StoreFacts;
import coffer.node.cluster.tolerance.Safeguards;
import coffer.node.config.NodeConfiguration;
import coffer.node.folder.mirror.Mirrors;
import coffer.node.index.IndexNode;
import coffer.node.index.LastBackup;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.PeerServer;
import coffer.node.runtime.DiskAccess;
import coffer.node.runtime.clock.NodeClock;
import coffer.node.runtime.pace.Pacing;
import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.Drives;
import coffer.node.storage.quarantine.Quarantine;
import coffer.node.storage.repair.Healing;
import coffer.node.storage.repair.LocalCopies;
import coffer.node.storage.write.ShortWrites;
import coffer.worker.Workers;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The health of a store as one of its nodes sees it. Each node finds out about itself ({@link
 * LocalHealth}), a {@link HealthSurvey} gathers the reports, and {@link ClusterStatus#of} judges
 * them. A standalone node is a cluster of one. No method but {@link #close} blocks.
 */
public final class NodeHealth implements AutoCloseable {
  /** Enough for one scrape of the metrics. A status also has facts that are in no report. */
  private static final Duration JUDGEMENT_HOLDS = Duration.ofMillis(100);

  private final Parts parts;
  private final Optional<Mirrors> mirrors;
  private final Optional<String> keyFileSystem;
  private final ServiceSources services;
  private final LocalHealth local;
  private final HealthSurvey survey;
  private final StoreCheck check;
  private final ClusterPace pace;

  private volatile Optional<Judgement> lastJudgement = Optional.empty();

  private record Judgement(Reports reports, ClusterStatus status, long madeNanos) {
    boolean holdsFor(Reports now) {
      return System.nanoTime() - madeNanos < JUDGEMENT_HOLDS.toNanos() && reports.equals(now);
    }
  }

  /**
   * The parts of the node that its health is taken from.
   *
   * @param store its id
   * @param healing empty while a standalone node has one drive
   * @param time is told the clocks of the other nodes
   */
  public record Parts(
      String store,
      NodeConfiguration settings,
      IndexNode index,
      Drives disk,
      DiskAccess disks,
      StoredCopies stored,
      ShortWrites shortWrites,
      Supplier<Optional<Healing>> healing,
      Supplier<LayoutStatus> layouts,
      Quarantine quarantine,
      NodeClock time,
      Pacing pacing,
      ServiceSources services,
      Workers workers) {
    LocalCopies copies() {
      return stored.local();
    }
  }

  /**
   * The ways to and from the other nodes.
   *
   * @param zoneMembers the number of nodes that are up in the zone's actor cluster
   */
  public record Peers(
      PeerServer server,
      PeerCalls calls,
      PeerNetwork network,
      PeerTable table,
      IntSupplier zoneMembers) {}

  private NodeHealth(Parts parts, Optional<Peers> peers, Optional<Mirrors> mirrors) {
    this.parts = parts;
    this.mirrors = mirrors;
    services = parts.services();
    var index = parts.index();
    var view = index.view();
    if (peers.isPresent()) {
      keyFileSystem = Optional.empty();
      local = new LocalHealth(parts, Duration.ofSeconds(3));
      survey = new MemberSurvey(parts, peers.get(), local, this::judge);
      pace = new ClusterPace(parts.pacing(), view, peers.get().calls());
    } else {
      keyFileSystem = fileSystemOf(parts.settings().rootKey());
      local = new LocalHealth(parts, Duration.ofHours(1));
      survey = new StandaloneSurvey(parts, local, this::judge);
      pace = new ClusterPace(parts.pacing(), new StandaloneName(view), PeerCalls.NONE);
    }
    var asked = peers.map(others -> new StoreCheck.Peers(others.calls(), index::caughtUp));
    var keys = new KeyStates(index.keyRing());
    check =
        new StoreCheck(local.groups(), parts.stored().nodes(), keys::isGone, view, asked, mirrors);
  }

  /**
   * Starts watching and scrubbing a standalone node.
   *
   * @param mirrors empty while the node runs for reading only
   */
  public static NodeHealth startStandalone(Parts parts, Optional<Mirrors> mirrors) {
    var health = new NodeHealth(parts, Optional.empty(), mirrors);
    health.survey.start();
    return health;
  }

  /** Starts watching and scrubbing a member, and answering the other nodes. */
  public static NodeHealth startMember(Parts parts, Peers peers) {
    var health = new NodeHealth(parts, Optional.of(peers), Optional.empty());
    if (parts.stored().nodes() instanceof ClusterCopies all) {
      peers.server().serve(all.responders());
    }
    peers.server().serve(health.check.responder());
    peers.server().serve(health.pace.responders());
    health.survey.start();
    return health;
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

  /** Asks all nodes now; for those that take more than a moment, their last answers count. */
  public CompletionStage<ClusterStatus> status() {
    parts.disk().probeIdleDrives();
    // An overloaded node is late enough with its answer.
    boolean waits = services.overload().isEmpty();
    return parts.shortWrites().settled().thenCompose(_ -> survey.ask(waits)).thenApply(this::judge);
  }

  /** By the last answers of the nodes, which are seconds old; empty until all have been asked. */
  public Optional<ClusterStatus> recent() {
    return survey.recent().map(this::judgeOnce);
  }

  private ClusterStatus judgeOnce(Reports reports) {
    var judgement =
        lastJudgement
            .filter(last -> last.holdsFor(reports))
            .orElseGet(() -> new Judgement(reports, judge(reports), System.nanoTime()));
    lastJudgement = Optional.of(judgement);
    return judgement.status();
  }

  private ClusterStatus judge(Reports reports) {
    var index = parts.index();
    var safeguards =
        new Safeguards(
            parts.settings().upkeep().minRedundancy(),
            mirrors.map(Mirrors::status),
            keyFileSystem.filter(this::hasDriveOn).isPresent());
    var store =
        new StoreFacts(
            parts.store(),
            safeguards,
            parts.layouts().get(),
            index.chosenGroups(),
            lastBackup(),
            index.erasures().status(),
            services.keyDependents(),
            index.isReadOnly(),
            parts.time().dates().instant());
    return ClusterStatus.of(reports, store, services.facts());
  }

  /** Does not block. */
  Optional<LastBackup> lastBackup() {
    return LastBackup.in(parts.index().keyRing());
  }

  private boolean hasDriveOn(String fileSystem) {
    return parts.disk().status().stream().anyMatch(drive -> fileSystem.equals(drive.fileSystem()));
  }

  /** Tells the other nodes not to count on this one, which is about to stop. */
  public void announceStop() {
    survey.announceStop();
  }

  /** Whether this node can serve any bucket. */
  public boolean ready() {
    return (local.canWrite() || parts.index().isReadOnly()) && survey.ready();
  }

  /** How current this node's keys, users and policies are; empty on a standalone node. */
  public Optional<KeyFreshness> keys() {
    return survey.keys();
  }

  /** Number of copies that this node lacks, and that it has counted for nodes that are down. */
  public long missingCopies() {
    return survey.missingCopies();
  }

  /** Number of different copies that were found damaged on this node since its start. */
  public long damagedCopies() {
    return parts
        .healing()
        .get()
        .map(its -> its.progress().damaged())
        .orElseGet(parts.copies()::found);
  }

  /** What this node does in the background. */
  public Background background() {
    return local.background();
  }

  /** Tells the pace of that work, after changing it if the question says so. */
  public CompletionStage<NodePace.All> pace(Question.Pace asked) {
    return pace.answer(asked);
  }

  /** The search for unreadable objects. */
  public StoreCheck check() {
    return check;
  }

  @Override
  public void close() {
    survey.close();
    local.close();
  }
}
