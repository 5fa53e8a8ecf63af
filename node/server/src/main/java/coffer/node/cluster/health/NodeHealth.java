package coffer.node.cluster.health;

import coffer.kms.key.KeyStates;
import coffer.kms.rootkey.RootKeySource;
import coffer.node.cluster.census.ClusterCopies;
import coffer.node.cluster.census.NodeCopies;
import coffer.node.cluster.census.OwnCopies;
import coffer.node.cluster.census.OwnShare;
import coffer.node.cluster.check.NodePace;
import coffer.node.cluster.check.Question;
import coffer.node.cluster.check.StoreCheck;
import coffer.node.cluster.status.Background;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.LayoutStatus;
import coffer.node.cluster.status.OverloadReport;
import coffer.node.cluster.status.Reports;
import coffer.node.cluster.status.Safeguards;
import coffer.node.cluster.status.SecretsStanding;
import coffer.node.cluster.status.SettingDigests;
import coffer.node.cluster.status.TargetBacklog;
import coffer.node.cluster.status.TrustHealth;
import coffer.node.config.NodeConfiguration;
import coffer.node.folder.mirror.Mirrors;
import coffer.node.index.IndexNode;
import coffer.node.index.LastBackup;
import coffer.node.object.dependents.PendingDeletions;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerServer;
import coffer.node.runtime.clock.NodeClock;
import coffer.node.runtime.pace.Pacing;
import coffer.node.storage.SuspectChunks;
import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.Drives;
import coffer.node.storage.quarantine.Quarantine;
import coffer.node.storage.repair.Healing;
import coffer.node.storage.repair.LocalCopies;
import coffer.node.storage.write.ShortWrites;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The health of a store as one of its nodes sees it. Each node reports on itself ({@link
 * LocalHealth}), a {@link Survey} gathers the reports, and {@link ClusterStatus} judges them. A
 * standalone node is a cluster of one. Once it has started, no method but {@link #close} blocks.
 */
public final class NodeHealth implements AutoCloseable {
  /** Enough for one scrape of the metrics. A status also has facts that are in no report. */
  private static final Duration JUDGEMENT_HOLDS = Duration.ofMillis(100);

  private final Parts parts;
  private final Optional<Peers> peers;
  private final Optional<Mirrors> mirrors;
  private final Optional<String> keyFileSystem;
  private final NodeCopies copies;
  private final LocalHealth local;
  private final Survey survey;
  private final StoreCheck check;
  private final ClusterPace pace;
  private volatile Supplier<List<TargetBacklog>> backlogs = List::of;
  private volatile BooleanSupplier paused = () -> false;
  private volatile Supplier<Optional<PendingDeletions.Dependents>> keyDependents = Optional::empty;
  private volatile Supplier<Optional<TrustHealth>> trust = Optional::empty;
  private volatile Supplier<SecretsStanding> secrets = () -> SecretsStanding.SAFE;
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
      LocalCopies copies,
      ShortWrites shortWrites,
      Supplier<Optional<Healing>> healing,
      Supplier<LayoutStatus> layouts,
      Quarantine quarantine,
      NodeClock time,
      Pacing pacing,
      Workers workers) {}

  /**
   * The ways to and from the other nodes.
   *
   * @param zoneMembers the number of nodes that are up in the zone's actor cluster
   */
  public record Peers(PeerServer server, PeerCalls calls, IntSupplier zoneMembers) {}

  /**
   * @param peers empty for a standalone node
   * @param mirrors empty in a cluster
   */
  public NodeHealth(Parts parts, Optional<Peers> peers, Optional<Mirrors> mirrors) {
    this.parts = parts;
    this.peers = peers;
    this.mirrors = mirrors;
    var index = parts.index();
    var view = index.view();
    var own = new OwnCopies(parts.disk(), parts.copies(), new OwnShare(index));
    if (peers.isPresent()) {
      var others = peers.get();
      keyFileSystem = Optional.empty();
      copies = new ClusterCopies(own, view, others.calls());
      local = new LocalHealth(parts, index.members().orElseThrow(), copies, Duration.ofSeconds(3));
      survey = new PeerSurvey(parts, others, local, this::judge);
      pace = new ClusterPace(parts.pacing(), view, others.calls());
    } else {
      var named = new AloneReport(view);
      keyFileSystem = fileSystemOf(parts.settings().rootKey());
      copies = own;
      local = new LocalHealth(parts, named, copies, Duration.ofHours(1));
      survey = new SoleSurvey(parts, named, local, this::judge);
      pace = new ClusterPace(parts.pacing(), named, PeerCalls.NONE);
    }
    var asked = peers.map(others -> new StoreCheck.Peers(others.calls(), index::caughtUp));
    var keys = new KeyStates(index.keyRing());

    check = new StoreCheck(local.groups(), copies, keys::isGone, view, asked, mirrors);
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

  /** Starts watching and scrubbing, and answering other nodes. */
  public void start() {
    if (copies instanceof ClusterCopies all) {
      var server = peers.orElseThrow().server();
      server.serve(all.responders());
      server.serve(check.responder());
      server.serve(pace.responders());
      parts.pacing().watchPeers(pace);
    }
    survey.start();
  }

  /** As {@link coffer.node.cluster.status.ClusterStatusSource#simulateZones}. */
  public void simulateZones(boolean declared) {
    local.simulateZones(declared);
  }

  /** Adds this node's overload to its reports from now on; the source must not block. */
  public void watchOverload(Supplier<Optional<OverloadReport>> source) {
    local.watchOverload(source);
  }

  /** Adds the backlogs of events, which every node has; the source must not block. */
  public void watchBacklogs(Supplier<List<TargetBacklog>> source) {
    backlogs = source;
  }

  /** Adds the pause of a restored or copied store; the source must not block. */
  public void watchPause(BooleanSupplier source) {
    paused = source;
  }

  /** Adds the certificate authority and failed handshakes; the source must not block. */
  public void watchTrust(Supplier<Optional<TrustHealth>> source) {
    trust = source;
  }

  /** Adds the objects under keys that await deletion; the source must not block. */
  public void watchKeyDependents(Supplier<Optional<PendingDeletions.Dependents>> source) {
    keyDependents = source;
  }

  /** Adds whether old checksums are still being sealed; the source must not block. */
  public void watchChecksumSealing(BooleanSupplier pending) {
    local.watchChecksumSealing(pending);
  }

  /** Asks all nodes now; for those that take more than a moment, their last answers count. */
  public CompletionStage<ClusterStatus> status() {
    parts.disk().probeIdleDrives();
    // An overloaded node is late enough with its answer.
    boolean waits = !local.isOverloaded();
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
    var mirrored = mirrors.map(Mirrors::status);
    boolean keyOnDrive = keyFileSystem.filter(this::hasDriveOn).isPresent();
    var own = new Safeguards(parts.settings().upkeep().minRedundancy(), mirrored, keyOnDrive);
    var status = ClusterStatus.of(parts.store(), reports, own).with(parts.layouts().get());
    status = status.with(parts.index().chosenGroups());
    status = lastBackup().map(status::with).orElse(status);
    var erasure = parts.index().erasures().status();
    if (erasure.isPresent()) {
      status = status.with(erasure.get(), parts.time().dates().instant());
    }
    status = keyDependents.get().map(status::with).orElse(status);
    if (parts.index().isReadOnly()) {
      status = status.asReadOnly();
    }
    status = paused.getAsBoolean() ? status.asPaused() : status;
    status = status.with(secrets.get());
    var trustHealth = trust.get();
    if (trustHealth.isPresent()) {
      status = status.with(trustHealth.get(), reports.members());
    }
    return mirrored.map(status::with).orElse(status).with(backlogs.get());
  }

  /** Does not block. */
  Optional<LastBackup> lastBackup() {
    return LastBackup.in(parts.index().keyRing());
  }

  private boolean hasDriveOn(String fileSystem) {
    return parts.disk().status().stream().anyMatch(drive -> fileSystem.equals(drive.fileSystem()));
  }

  /** Reports from now on what drives can give away of the root key and the root credentials. */
  public void watchSecrets(Supplier<SecretsStanding> source) {
    secrets = source;
  }

  /** Lets the other nodes compare their settings with this one's from now on. */
  public void watchSettings(Supplier<SettingDigests> source) {
    if (survey instanceof PeerSurvey ofCluster) {
      ofCluster.watchSettings(source);
    }
  }

  /** Tells the other nodes not to count on this one, which is about to stop. */
  public void announceStop() {
    if (survey instanceof PeerSurvey ofCluster) {
      ofCluster.announceStop();
    }
  }

  /** Whether this node can serve any bucket. */
  public boolean ready() {
    return (local.canWrite() || parts.index().isReadOnly()) && survey.ready();
  }

  /**
   * Empty if this node's keys, users and policies are current. Otherwise the wait for them, which
   * ends with false if requests must be refused.
   */
  public Optional<CompletionStage<Boolean>> keysCatchingUp() {
    return survey instanceof PeerSurvey cluster && !cluster.keys().isFresh()
        ? Optional.of(cluster.keys().awaitFresh())
        : Optional.empty();
  }

  /** Whether the region has confirmed this node's keys in the last seconds. */
  public boolean keysConfirmed() {
    return !(survey instanceof PeerSurvey cluster) || cluster.keys().isConfirmed();
  }

  /** The wait for {@link #keysConfirmed}, which ends with false if requests must be refused. */
  public CompletionStage<Boolean> awaitKeysConfirmed() {
    return survey instanceof PeerSurvey cluster
        ? cluster.keys().awaitConfirmed()
        : CompletableFuture.completedStage(true);
  }

  /** The last such confirmation in a cluster since the start, by {@link System#nanoTime}. */
  public OptionalLong keysConfirmedNanos() {
    return survey instanceof PeerSurvey cluster
        ? cluster.keys().confirmedNanos()
        : OptionalLong.empty();
  }

  /** Number of other nodes that are not down. */
  public int reached() {
    return survey.reached();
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

  /** The memory of what reads have found. */
  public SuspectChunks suspects() {
    return local.suspects();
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

  /** The folders of a standalone node's current mirrors. Never blocks. */
  public List<Path> mirrorFolders() {
    return mirrors.map(all -> all.status().current()).orElse(List.of());
  }
}
