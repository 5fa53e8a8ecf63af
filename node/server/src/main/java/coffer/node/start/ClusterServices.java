package coffer.node.start;

import coffer.audit.AuditShelf;
import coffer.node.backup.service.BackupService;
import coffer.node.cluster.health.NodeHealth;
import coffer.node.cluster.layout.Layouts;
import coffer.node.cluster.status.StopCheck;
import coffer.node.cluster.topology.RoleKeeper;
import coffer.node.cluster.topology.SeatKeeper;
import coffer.node.cluster.topology.TopologyKeeper;
import coffer.node.index.ChosenReplica;
import coffer.node.index.GroupBlobLists;
import coffer.node.index.IndexNode;
import coffer.node.index.log.raft.LeadershipTransfer;
import coffer.node.peer.Members;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.runtime.clock.SteadyClock;
import coffer.node.runtime.dispatch.SerialExecutor;
import coffer.node.runtime.pace.Work;
import coffer.node.storage.drive.Drives;
import coffer.node.storage.piece.ChunkCalls;
import coffer.node.storage.quarantine.KeptQuarantine;
import coffer.node.storage.quarantine.Quarantine;
import coffer.node.storage.repair.AdoptedPieces;
import coffer.node.storage.repair.Healing;
import coffer.node.storage.repair.HealingSettings;
import coffer.node.storage.repair.LocalCopies;
import coffer.node.storage.store.LayoutBlobStore;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The background services of a clustered node: blob repair, replicas of the index, membership and
 * status.
 */
final class ClusterServices implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterServices.class);

  private static final Duration KNOWN_PAUSE = Duration.ofMillis(50);
  private static final Duration CATCH_UP_PAUSE = Duration.ofMillis(100);

  private static final Duration ROLE_PAUSE = Duration.ofSeconds(1);
  private static final Duration RENEWAL_PAUSE =
      Duration.ofMillis(Long.getLong("coffer.tls.renewal.ms", 600_000));
  private static final Duration FLUSH_PAUSE = Duration.ofMinutes(1);
  private static final Duration KEYS_FLUSH_PAUSE = Duration.ofMillis(200);
  private static final Duration LEADER_MAX = Duration.ofSeconds(45);

  /**
   * Limit of waiting for current rows, since a zone that is cut off serves without the region's
   * latest ones.
   */
  private static final Duration CURRENT_MAX = Duration.ofSeconds(5);

  /** Time after which a node that knows no others in its zone assumes that there are none. */
  private static final Duration ALONE_AFTER = Duration.ofSeconds(20);

  private final PeerEndpoint peering;
  private final IndexNode index;
  private final Members members;
  private final Layouts layouts;
  private final ClusterBlobs blobs;
  private final KeptQuarantine quarantine;
  private final Healing healing;
  private final NodeHealth health;
  private final Announcer announcer;
  private final AdoptedPieces adopted;
  private final Deque<Runnable> parts = new ArrayDeque<>();
  private final Workers workers;

  /**
   * Completes when the rows are as new as those of the other nodes. A node that was killed may know
   * too few members until then: later log entries are applied only once a leader announces that
   * they are committed.
   */
  private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();

  private final Executor flushes = new SerialExecutor();

  private ClusterServices(
      PeerEndpoint peering, IndexNode index, Drives disk, Layouts layouts, OpenedFolder opened) {
    var settings = opened.settings();
    var clock = opened.clock();
    var time = opened.time();
    var pacing = opened.pacing();
    workers = opened.workers().group();
    this.peering = peering;
    this.index = index;
    this.layouts = layouts;
    var steady = SteadyClock.from(clock);
    members = index.members().orElseThrow();
    var chunkCalls = ChunkCalls.over(peering.calls());
    quarantine = NodeQuarantine.start(settings, index, disk, clock, workers.group());
    healing =
        new Healing(
            new Healing.Parts(
                disk,
                chunkCalls,
                peering.calls(),
                index.view(),
                GroupBlobLists.of(index),
                new LocalCopies(disk, Optional.of(settings.data()), workers.group()),
                pacing.throttle(Work.REPAIR)),
            HealingSettings.usual(),
            steady);
    announcer = new Announcer(peering, index, workers);
    adopted =
        new AdoptedPieces(settings.data(), disk, healing.copies(), pacing.throttle(Work.REPAIR));
    blobs = ClusterBlobs.of(index, disk, chunkCalls, healing, settings.upkeep());
    health =
        new NodeHealth(
            new NodeHealth.Parts(
                peering.tls().name().cluster(),
                settings,
                index,
                disk,
                healing.copies(),
                blobs.store().shortWrites(),
                () -> Optional.of(healing),
                layouts::status,
                quarantine(),
                time,
                pacing,
                opened.workers()),
            Optional.of(
                new NodeHealth.Peers(
                    peering.server(),
                    peering.calls(),
                    peering.table(),
                    peering.cluster()::membersUp)),
            Optional.empty());
  }

  static ClusterServices start(
      PeerEndpoint peering, IndexNode index, Drives disk, Layouts layouts, OpenedFolder opened) {
    var peers = new ClusterServices(peering, index, disk, layouts, opened);
    peers.start();
    peers.joinZone();
    return peers;
  }

  private void start() {
    var server = peering.server();
    server.serve(index.responders());
    server.serve(healing.responders());
    server.serve(blobs.handler().responder());
    server.serve(GroupBlobLists.responders(index));
    health.start();
    layouts.start(server);

    var events = index.events();
    var keeping = workers.onDemand("saving the list of members", peering::keepMembers);
    events.onMembers(_ -> keeping.wake());
    keeping.wake();
    var replicas = index.replicas();
    var topology =
        new TopologyKeeper(
            members,
            peering.calls(),
            peering::isFenced,
            replicas.getFirst().log(),
            replicas.getLast().log());
    var reviewReplicas = topology.start(workers);
    events.onMembers(_ -> reviewReplicas.run());
    index.replica(GroupDirectory.OBJECTS).ifPresent(this::keepSeats);
    parts.push(quarantine::close);
    parts.push(healing::close);
    parts.push(health::close);
    events.onBlob(healing::appliedIn);
    healing.sendNoticesOf(index.index()::leads);
    events.onReload(healing::requestComparison);
    var flush = workers.every(FLUSH_PAUSE, "flushing the region's rows", index::flushRegion);
    events.onKeysOrMembers(() -> flush.wakeIn(KEYS_FLUSH_PAUSE));
    flush.wakeIn(KEYS_FLUSH_PAUSE);
    healing.onOpenBlobs(blobs.handler()::abandonIdle);
    healing.start(workers);
    events.onMap(healing::review);
    workers
        .once("catching up with the index", this::catchUp)
        .retrying(CATCH_UP_PAUSE)
        .quietly()
        .wake();

    workers.every(Duration.ofMinutes(1), "abandoning idle blobs", blobs.handler()::expireIdle);
    // Rows that catch up may show where a copy of this node has run meanwhile.
    events.onMembers(_ -> announcer.review());
    announcer.review();
    adopted.start(workers);
    var renewal =
        workers.every(RENEWAL_PAUSE, "renewing this node's certificate", this::renewCertificate);
    peering.tls().onInvalidCertificate(() -> renewal.wakeIn(Duration.ofSeconds(1)));
  }

  private void keepSeats(IndexNode.Replica objects) {
    var keeper =
        new SeatKeeper(objects, index.groupChanges(), members, peering.calls(), peering::isFenced);
    var worker = workers.every(ROLE_PAUSE, "checking the replicas of the objects", keeper::check);
    worker.quietly();
    index.events().onMembers(_ -> worker.wake());
  }

  /**
   * Lets the node take up or give up the role of an index node. Call it once the node serves, since
   * that ends its turn to restart.
   *
   * @param restart drains the node and starts it again
   */
  Worker keepRole(Path data, Runnable restart) {
    var keeper =
        new RoleKeeper(
            index,
            new ChosenReplica(data, GroupDirectory.OBJECTS),
            () ->
                StopCheck.ofRestart(
                    health.status().toCompletableFuture().join(), members.self().nodeId()),
            restart);
    Callable<Duration> step =
        () -> {
          keeper.check();
          return index.chosenGroups().groups().isEmpty() ? Worker.IDLE : ROLE_PAUSE;
        };
    var worker = workers.add("keeping the role of an index node", step).retrying(ROLE_PAUSE);
    index.events().onMembers(_ -> worker.wake());
    worker.quietly().wake();
    return worker;
  }

  /** Completes when a crash would keep the region's rows as they are applied now. */
  CompletionStage<Void> flushed() {
    return CompletableFuture.runAsync(index::flushRegion, flushes);
  }

  private void renewCertificate() {
    if (peering.tls().renewIfDue()) {
      LOG.info(
          "renewed this node's certificate, valid until {}",
          peering.tls().identity().certificate().getNotAfter().toInstant());
    }
  }

  /**
   * Joins only once the other nodes of the zone are known, since each might otherwise form a
   * cluster of its own.
   */
  private void joinZone() {
    var joining = workers.add("joining the zone", this::joinKnownZone).wakeIn(ALONE_AFTER);
    caughtUp.thenRun(joining::wake);
  }

  private void catchUp() {
    caughtUp.complete(index.caughtUpWithoutObjects().toCompletableFuture().join());
  }

  private Duration joinKnownZone() {
    if (!index.known()) {
      return KNOWN_PAUSE;
    }
    peering.cluster().joinZone(peering.server(), peering.calls(), members, workers.group());
    return Worker.DONE;
  }

  /** Announces the port for clients, if any free one was configured. */
  void listensAt(int port) {
    if (peering.listensAt(port)) {
      announcer.review();
    }
  }

  Quarantine quarantine() {
    return quarantine.quarantine();
  }

  Members members() {
    return members;
  }

  /** Answers backups, also those of other nodes. */
  BackupService backups(Function<BackupService.Others, BackupService> start) {
    var service = start.apply(new BackupService.Others(members, peering.calls()));
    peering.server().serve(service.responder());
    return service;
  }

  /** Lets the other nodes search and copy this node's audit logs, and returns the way to theirs. */
  AuditCalls auditLogs(AuditShelf own) {
    peering.server().serve(AuditCalls.responders(own));
    return new AuditCalls(members, peering.calls(), index.level());
  }

  PeerEndpoint peering() {
    return peering;
  }

  /** The progress of the blob repair. */
  Healing.Progress progress() {
    return healing.progress();
  }

  /** The certificate that this node shows others. */
  X509Certificate certificate() {
    return peering.tls().identity().certificate();
  }

  LayoutBlobStore blobs() {
    return blobs.store();
  }

  NodeHealth health() {
    return health;
  }

  /**
   * Waits for a leader of the zone's group, and more briefly for current rows and layouts, since a
   * node that knows few members stores few replicas. Both waits are limited, and end when there is
   * a reason to give up.
   */
  void awaitLeader(BooleanSupplier giveUp) {
    var log = index.replicas().getLast().log();
    long start = System.nanoTime();
    long deadline = start + LEADER_MAX.toNanos();
    while (log.leader().isEmpty()
        || !index.known()
        || (!caughtUp.isDone() || layouts.lacksThisNode())
            && System.nanoTime() - start < CURRENT_MAX.toNanos()) {
      if (giveUp.getAsBoolean()) {
        return;
      }
      if (System.nanoTime() > deadline) {
        LOG.warn(
            "the zone's group has no leader yet; check that more than half of its voters are"
                + " running");
        return;
      }
      LockSupport.parkNanos(20_000_000);
    }
  }

  /** Transfers leadership before this node stops, which avoids elections. */
  void transferLeadership() {
    try {
      for (var replica : index.replicas()) {
        LeadershipTransfer.of(replica.group(), replica.log(), peering.self().raftPeer());
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    workers.interrupt();
    parts.forEach(Runnable::run);
  }
}
