package coffer.node.admin.storage;

import coffer.admin.AdminApi;
import coffer.admin.AdminCall;
import coffer.admin.AdminException;
import coffer.admin.AdminNode;
import coffer.admin.AdminRoute;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StopCheck;
import coffer.node.index.IndexNode;
import coffer.node.peer.Member;
import coffer.node.runtime.Count;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The removal of a node from its cluster. After the start, no more data is placed on it, and the
 * others copy what it has. The finish deletes its member row. Until then it can be cancelled at no
 * risk, since a leaving node deletes nothing: it only has to fetch what was written meanwhile.
 *
 * <p>The only state is in the member row, so any node carries out any step, and each can be
 * repeated. The region's log orders a finish and a cancellation, of which the later one fails.
 *
 * @param status blocks
 * @param objection why the node with an id must not leave, if so; blocks
 */
public record DecommissionRoutes(
    IndexNode index, Supplier<ClusterStatus> status, Function<String, Optional<String>> objection) {
  private static final Logger LOG = LoggerFactory.getLogger(DecommissionRoutes.class);

  /** The code of the refusal to finish while the node is still needed. */
  public static final String NOT_READY = "NotReady";

  /** The node that is to leave, by any of its names. */
  public record Subject(String id) {}

  /**
   * The last step.
   *
   * @param acceptLoss whether to remove a node that is down even if blobs cannot be read without it
   */
  public record Finish(String id, boolean acceptLoss) {}

  /** A node by its full id, and its state after a step: LEAVING, ACTIVE or REMOVED. */
  public record Outcome(String id, String state) {}

  /**
   * How far a node has come; the numbers are those of {@link Remainder}.
   *
   * @param objections why it is not ok to stop it, once nothing is left
   */
  public record Progress(
      boolean unplanned, long left, long lost, long stranded, List<String> objections) {}

  public static final AdminRoute<Subject, Outcome> START =
      AdminRoute.post("decommission/start", "StartDecommission", Subject.class, Outcome.class);
  public static final AdminRoute<Subject, Progress> PROGRESS =
      AdminRoute.get("decommission", "GetDecommission", Subject.class, Progress.class);
  public static final AdminRoute<Finish, Outcome> FINISH =
      AdminRoute.post("decommission/finish", "FinishDecommission", Finish.class, Outcome.class);
  public static final AdminRoute<Subject, Outcome> CANCEL =
      AdminRoute.post("decommission/cancel", "CancelDecommission", Subject.class, Outcome.class);

  public void addTo(AdminApi api) {
    api.add(START, (asked, call) -> start(member(asked.id(), call)));
    api.add(PROGRESS, (asked, call) -> progress(member(asked.id(), call)));
    api.add(FINISH, (asked, call) -> finish(member(asked.id(), call), asked.acceptLoss()));
    api.add(CANCEL, (asked, call) -> cancel(member(asked.id(), call)));
  }

  private Member member(String word, AdminCall call) {
    if (index.members().isEmpty()) {
      throw AdminException.conflict("this is a standalone node, which knows of no other nodes");
    }
    return member(AdminNode.named(word, call.nodes()).id());
  }

  private Member member(String id) {
    return index.view().byId(id).orElseThrow(() -> gone(id));
  }

  /** This node's rows may not yet have the step that another node has just taken. */
  private boolean isLeaving(Member node) {
    if (node.state() == Member.State.LEAVING) {
      return true;
    }
    index.caughtUpWithoutObjects().toCompletableFuture().join();
    return member(node.nodeId()).state() == Member.State.LEAVING;
  }

  private Outcome start(Member node) {
    var id = node.nodeId();
    var reason = objection.apply(id);
    if (reason.isPresent()) {
      throw AdminException.conflict(reason.get());
    }
    zone().beforeStart(node);
    if (!isDone(index.memberChanges().leave(id))) {
      throw gone(id);
    }
    LOG.info("an operator has started the decommission of node {}", node.label());
    return new Outcome(id, Member.State.LEAVING.name());
  }

  private ZoneRemoval zone() {
    return new ZoneRemoval(index, status);
  }

  private Progress progress(Member node) {
    if (!isLeaving(node)) {
      throw notLeaving(node);
    }
    var now = status.get();
    var rest = Remainder.of(now, node.nodeId());
    // The status shows no voters of a group whose replicas are all silent.
    long left = Math.max(rest.left(), index.chosenGroups().needs(node.nodeId()) ? 1 : 0);
    var objections = left == 0 ? objectionsToStop(now, node.nodeId()) : List.<String>of();
    return new Progress(rest.unplanned(), left, rest.lost(), rest.stranded(), objections);
  }

  /** This is unknown while the blobs are being counted; then the remainder alone decides. */
  private static List<String> objectionsToStop(ClusterStatus status, String nodeId) {
    boolean known =
        status.canFail().now() != null
            && status.nodes().stream().anyMatch(node -> node.id().equals(nodeId));
    return known ? new StopCheck(status, true).node(nodeId) : List.of();
  }

  private Outcome finish(Member node, boolean acceptLoss) {
    var id = node.nodeId();
    requireReady(progress(node), id, acceptLoss);
    zone().beforeFinish(node, acceptLoss);
    if (!index.memberChanges().removeLeaving(id).toCompletableFuture().join()) {
      zone().reopenIfKept(node.zone());
      throw notLeaving(node);
    }
    LOG.info("an operator has removed node {}", node.label());
    return new Outcome(id, "REMOVED");
  }

  static void requireReady(Progress progress, String nodeId, boolean acceptLoss) {
    if (progress.left() > 0) {
      throw new AdminException(409, NOT_READY, "the node's data or roles have yet to move");
    }
    requireNoLoss(progress, nodeId, acceptLoss);
    if (!progress.objections().isEmpty()) {
      var reasons = String.join("; ", progress.objections());
      throw new AdminException(409, NOT_READY, "it is not ok to stop the node: " + reasons);
    }
  }

  /** Refuses to give up blobs without consent, once nothing else is left to wait for. */
  public static void requireNoLoss(Progress progress, String nodeId, boolean acceptLoss) {
    if (progress.stranded() > 0 && !acceptLoss) {
      throw new AdminException(
          409,
          "LossNotAccepted",
          ("all that the other nodes can give has moved, but %s be read now, and %s may hold what"
                  + " is missing; \"coffer check\" lists the objects. Start that node with all its"
                  + " drives and run this again, or give up what it holds with --accept-loss")
              .formatted(Count.of(progress.stranded(), "blob cannot", "blobs cannot"), nodeId));
    }
  }

  private Outcome cancel(Member node) {
    var id = node.nodeId();
    if (!isLeaving(node)) {
      // A start or a cancellation that was interrupted may have left the zone closed.
      zone().reopenIfKept(node.zone());
      throw notLeaving(node);
    }
    // It would get slots again, and new objects would lack their pieces there.
    if (status.get().nodes().stream().noneMatch(one -> one.id().equals(id) && one.alive())) {
      throw AdminException.conflict(
          "node %s does not answer: stop coffer decommission, start the node, and then cancel"
              .formatted(node.label()));
    }
    if (!isDone(index.memberChanges().stay(id))) {
      throw gone(id);
    }
    zone().reopenIfKept(node.zone());
    LOG.info("an operator has cancelled the decommission of node {}", node.label());
    return new Outcome(id, Member.State.ACTIVE.name());
  }

  /** Waits for a change, and then until this node's rows have it. */
  private boolean isDone(CompletionStage<Boolean> change) {
    boolean done = change.toCompletableFuture().join();
    index.caughtUpWithoutObjects().exceptionally(_ -> null).toCompletableFuture().join();
    return done;
  }

  private static AdminException notLeaving(Member node) {
    return AdminException.conflict(
        "node %s is not leaving: its decommission was cancelled, or has not been started"
            .formatted(node.label()));
  }

  private static AdminException gone(String id) {
    return AdminException.notFound("node " + id + " has left the cluster");
  }
}
