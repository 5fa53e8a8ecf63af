package coffer.node.start;

import coffer.node.cluster.health.NodeHealth;
import coffer.node.cluster.status.StopCheck;
import coffer.node.cluster.topology.RoleKeeper;
import coffer.node.cluster.topology.SeatKeeper;
import coffer.node.cluster.topology.TopologyKeeper;
import coffer.node.index.ChosenReplica;
import coffer.node.index.IndexNode;
import coffer.node.peer.Members;
import coffer.node.peer.placement.GroupDirectory;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The workers that keep a node a member: its row, its certificate, its replicas of the index, and
 * its place in the actor cluster of its zone.
 */
final class MemberUpkeep implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MemberUpkeep.class);
  private static final Duration KNOWN_PAUSE = Duration.ofMillis(50);
  private static final Duration CATCH_UP_PAUSE = Duration.ofMillis(100);
  private static final Duration ROLE_PAUSE = Duration.ofSeconds(1);
  private static final Duration RENEWAL_PAUSE =
      Duration.ofMillis(Long.getLong("coffer.tls.renewal.ms", 600_000));
  private static final Duration FLUSH_PAUSE = Duration.ofMinutes(1);
  private static final Duration KEYS_FLUSH_PAUSE = Duration.ofMillis(200);

  /** Time after which a node that knows no others in its zone assumes that there are none. */
  private static final Duration ALONE_AFTER = Duration.ofSeconds(20);

  private final PeerEndpoint peering;
  private final IndexNode index;
  private final Members members;
  private final Workers workers;
  private final Announcer announcer;

  /**
   * Completes when the rows are as new as those of the other nodes. A node that was killed may know
   * too few members until then: later log entries are applied only once a leader announces that
   * they are committed.
   */
  private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();

  private MemberUpkeep(PeerEndpoint peering, IndexNode index, Workers workers) {
    this.peering = peering;
    this.index = index;
    this.workers = workers;
    members = index.members().orElseThrow();
    announcer = new Announcer(peering, index, workers);
  }

  /**
   * @param workers a group of its own
   */
  static MemberUpkeep start(PeerEndpoint peering, IndexNode index, Workers workers) {
    var upkeep = new MemberUpkeep(peering, index, workers);
    upkeep.keepRows();
    upkeep.keepReplicas();
    upkeep.keepAnnounced();
    upkeep.keepCertificate();
    upkeep.joinZone();
    return upkeep;
  }

  /** Keeps the members and keys on disk, for a start at which the region has no leader. */
  private void keepRows() {
    var saving = workers.onDemand("saving the list of members", peering::keepMembers);
    index.events().onMembers(_ -> saving.wake());
    saving.wake();
    var flush = workers.every(FLUSH_PAUSE, "flushing the region's rows", index::flushRegion);
    index.events().onKeysOrMembers(() -> flush.wakeIn(KEYS_FLUSH_PAUSE));
    flush.wakeIn(KEYS_FLUSH_PAUSE);
  }

  /** Has the groups that this node leads follow the members, and catches up with the others. */
  private void keepReplicas() {
    var replicas = index.replicas();
    var topology =
        new TopologyKeeper(
            members,
            peering.calls(),
            peering::isFenced,
            replicas.getFirst().log(),
            replicas.getLast().log());
    var review = topology.start(workers);
    index.events().onMembers(_ -> review.run());
    index.replica(GroupDirectory.OBJECTS).ifPresent(this::keepSeats);
    workers
        .once("catching up with the index", this::catchUp)
        .retrying(CATCH_UP_PAUSE)
        .quietly()
        .wake();
  }

  private void keepSeats(IndexNode.Replica objects) {
    var keeper =
        new SeatKeeper(objects, index.groupChanges(), members, peering.calls(), peering::isFenced);
    var worker = workers.every(ROLE_PAUSE, "checking the replicas of the objects", keeper::check);
    worker.quietly();
    index.events().onMembers(_ -> worker.wake());
  }

  private void catchUp() {
    caughtUp.complete(index.caughtUpWithoutObjects().toCompletableFuture().join());
  }

  private void keepAnnounced() {
    // Rows that catch up may show where a copy of this node has run meanwhile.
    index.events().onMembers(_ -> announcer.review());
    announcer.review();
  }

  private void keepCertificate() {
    var renewal =
        workers.every(RENEWAL_PAUSE, "renewing this node's certificate", this::renewCertificate);
    peering.tls().onInvalidCertificate(() -> renewal.wakeIn(Duration.ofSeconds(1)));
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

  private Duration joinKnownZone() {
    if (!index.known()) {
      return KNOWN_PAUSE;
    }
    peering.zone().joinZone(peering.server(), peering.calls(), members, workers.group());
    return Worker.DONE;
  }

  /** Whether the rows have been as new as those of the other nodes. */
  boolean hasCaughtUp() {
    return caughtUp.isDone();
  }

  /** Announces the port for clients, if any free one was configured. */
  void listensAt(int port) {
    if (peering.listensAt(port)) {
      announcer.review();
    }
  }

  /**
   * Lets the node take up or give up the role of an index node. Call it once the node serves, since
   * that ends its turn to restart.
   *
   * @param restart drains the node and starts it again
   */
  Worker keepRole(Path data, NodeHealth health, Runnable restart) {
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

  @Override
  public void close() {
    workers.interrupt();
  }
}
