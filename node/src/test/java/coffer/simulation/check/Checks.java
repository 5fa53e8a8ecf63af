package coffer.simulation.check;

import coffer.admin.AdminRoute;
import coffer.node.admin.storage.CheckRoutes;
import coffer.node.admin.storage.QuarantineRoutes;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.ConditionKind;
import coffer.node.index.IndexNode;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Tolerance;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.drive.Drives;
import coffer.simulation.client.Clients;
import coffer.simulation.cluster.SimulatedCluster;
import coffer.simulation.cluster.SimulatedNode;
import coffer.simulation.cluster.Time;
import coffer.simulation.cluster.Violation;
import coffer.simulation.scheduler.Scheduler;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The promises that need a look at the whole cluster. Each method blocks, or fails the run. */
public record Checks(SimulatedCluster cluster, Clients clients, Coverage coverage) {
  private static final Duration RECOVERY_MAX = Duration.ofMinutes(5);
  private static final Duration IDLE_WINDOW = Duration.ofSeconds(10);

  /** How long the status may take to notice a fault. */
  private static final Duration NOTICE_MAX = Duration.ofSeconds(20);

  /** Call this when all faults have ended and the clients are paused. */
  public void requireRecovery() {
    Time.require("every request gets an answer", RECOVERY_MAX, clients::inProgress);
    requireHealth();
    clients.requireServedWithout(List.of());
    clients.requireConsistentHistories();
    requireHealth();
    requireTrueTolerance();
    if (cluster.hasIndexNodes()) {
      Time.require("only the index nodes hold the rows of objects", NOTICE_MAX, this::strayRows);
    }
  }

  private List<String> strayRows() {
    var ofRegion = StorageNodes.ofRegion(clients.generalPurposeBuckets(cluster.any()));
    var held = StorageNodes.of(cluster.nodes());
    if (held.nodes().stream().anyMatch(node -> !node.chosen())) {
      coverage.reached("check: a storage node was searched for the rows of objects");
    }
    return held.differences(ofRegion);
  }

  public void requireHealth() {
    cluster.nodes().forEach(node -> Time.require("every node starts", RECOVERY_MAX, node::absence));
    Time.require(
        "health returns",
        RECOVERY_MAX,
        () -> {
          clients.relieveQueue();
          return complaints();
        });
  }

  /** As {@link #requireHealth}, after a loss that the status was right to report. */
  public void requireReturnOfLostBlobs() {
    Time.require(
        "the old shards bring all objects back",
        RECOVERY_MAX,
        () -> {
          clients.relieveQueue();
          var statuses = new TreeMap<String, ClusterStatus>();
          cluster.nodes().forEach(node -> statuses.put(node.toString(), look(node)));
          return Objections.toReturnOfShards(statuses);
        });
  }

  private List<String> complaints() {
    return Objections.toHealth(status(cluster.any()));
  }

  private ClusterStatus look(SimulatedNode node) {
    var status = node.status();
    status.conditions().forEach(condition -> coverage.reached("status: " + condition.name()));
    if (status.countOf(ConditionKind.SWEEP_PAUSED) > 0) {
      // A node that has missed the deletion of many of its few blobs asks its operator.
      cluster.nodes().forEach(each -> each.admin(QuarantineRoutes.RESUME, AdminRoute.NONE));
    }
    return status;
  }

  private ClusterStatus status(SimulatedNode node) {
    var status = look(node);
    Violation.unlessEmpty(
        "no blob is reported lost",
        Objections.toLoss(status).stream().map(loss -> node + ": " + loss).toList());
    return status;
  }

  /** Reads the status as a monitoring system does, while faults are in force. */
  public void monitor() {
    Time.poll(Duration.ZERO, this::complaints);
  }

  /** Compares the reported fault tolerance with the drives. Faults may be in force. */
  public void requireTrueTolerance() {
    Time.require("the reported fault tolerance is true", NOTICE_MAX, this::overstatements);
  }

  private List<String> overstatements() {
    try {
      var asked = cluster.any();
      var claimed = status(asked).canFail().now();
      if (claimed == null || claimed.equals(Tolerance.NONE)) {
        return List.of();
      }
      var blobs = blobs(asked);
      // A frozen node serves no piece. Its answer would come when the drives have changed.
      var inventory =
          Inventory.of(
              cluster.nodes().stream().filter(node -> node.serves() && !node.isFrozen()).toList());
      coverage.reached("check: a reported fault tolerance was compared with the drives");
      return inventory.contradictions(claimed, blobs);
    } catch (CompletionException unanswered) {
      // A node that a fault keeps from answering makes no claim.
      return List.of();
    }
  }

  private Map<String, Scope> blobs(SimulatedNode asked) {
    var blobs = clients.blobs(asked);
    Violation.unlessEmpty("a sweep deletes only orphans", cluster.swept().among(blobs.keySet()));
    return blobs;
  }

  /** Runs {@code coffer check --deep} until the repair has replaced all that it finds. */
  public void requireIntactPieces() {
    Time.require(
        "damaged pieces are repaired",
        RECOVERY_MAX,
        () ->
            Objections.toDeepCheck(
                cluster.any().admin(CheckRoutes.CHECK, new CheckRoutes.Extent(null, true))));
  }

  /** Requires that exactly the pieces of the layout remain, and that the repair then rests. */
  public void requireRest() {
    clients.abortUploads();
    // The sweep leaves a blob alone while its id is from the future, as after a jump of the clock.
    // One whose date comes during the first wait gets a second for its grace and quarantine.
    long begunMillis = dateMillis();
    requireOrder(() -> disorder(begunMillis));
    requireOrder(() -> disorder(dateMillis()));
    Time.require(
        "background work stops",
        RECOVERY_MAX,
        () -> {
          long before = coverage.count(RareBranch.PIECE_REWRITTEN);
          Time.sleep(IDLE_WINDOW);
          long written = coverage.count(RareBranch.PIECE_REWRITTEN) - before;
          return Objections.toRest(written, status(cluster.any()));
        });
  }

  private void requireOrder(Supplier<List<String>> disorder) {
    // Only after this wait is it known whether a quarantine has filled up.
    var left = Time.poll(RECOVERY_MAX.plus(cluster.garbageHold()), disorder);
    if (!left.isEmpty() && cluster.quarantineBacklog().isPositive()) {
      left = Time.poll(cluster.quarantineBacklog(), disorder);
    }
    Violation.unlessEmpty("every piece is in its place, and all other space is freed", left);
  }

  private static long dateMillis() {
    return Scheduler.EPOCH.plus(Time.now()).toEpochMilli();
  }

  /** Leaves out the unreferenced blobs whose ids are dated after the given time. */
  private List<String> disorder(long dueMillis) {
    var asked = cluster.any();
    status(asked);
    var map = asked.ask(node -> node.get(IndexNode.class).view().map());
    var names =
        cluster.nodes().stream()
            .collect(Collectors.toMap(SimulatedNode::id, SimulatedNode::toString));
    var wanted = new HashSet<String>();
    var blobs = blobs(asked);
    blobs.forEach(
        (blobId, scope) ->
            map.slots(scope, blobId)
                .forEach(slot -> wanted.add(slot.piece().text() + " " + names.get(slot.nodeId()))));
    var pieces =
        Inventory.of(cluster.nodes()).pieces().stream()
            .filter(
                piece ->
                    blobs.containsKey(piece.id().blobId())
                        || (LocalBlobs.millisOf(piece.id().blobId()) <= dueMillis
                            && !isUnfinished(piece)));
    return new Inventory(pieces.toList()).differences(wanted);
  }

  /**
   * Whether the piece's node still waits for the rest of a sibling. Its writer may be gone, but the
   * sweep takes the blob only once the node has given up, which can take most of an hour.
   */
  private boolean isUnfinished(Inventory.Piece piece) {
    return cluster.nodes().stream()
        .filter(node -> node.toString().equals(piece.node()))
        .anyMatch(
            node -> node.ask(process -> process.get(Drives.class).isOpen(piece.id().blobId())));
  }
}
