package coffer.node.cluster.topology;

import coffer.node.index.ChosenReplica;
import coffer.node.index.GroupChanges;
import coffer.node.index.IndexNode;
import coffer.node.peer.placement.ChosenGroups;
import coffer.node.peer.placement.GroupDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The task by which a node takes up or gives up the role of an index node, one {@link RoleStep} at
 * a time. A node's replicas are fixed while it runs, so it restarts for that: when it is ok to stop
 * it, and no other node has the turn. For one thread.
 */
public final class RoleKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(RoleKeeper.class);
  private static final String GROUP = GroupDirectory.OBJECTS;

  /** A node that has died in its turn delays the others for no longer than this. */
  private static final Duration TURN_MAX = Duration.ofMinutes(2);

  private final IndexNode index;
  private final GroupChanges changes;
  private final ChosenReplica files;
  private final Supplier<List<String>> objections;
  private final Runnable restart;
  private Optional<String> turn = Optional.empty();
  private long turnSeenNanos;
  private List<String> logged = List.of();
  private boolean restarting;

  /**
   * @param objections why this node must not stop now; blocks
   * @param restart drains the node and starts it again
   */
  public RoleKeeper(
      IndexNode index, ChosenReplica files, Supplier<List<String>> objections, Runnable restart) {
    this.index = index;
    this.files = files;
    this.objections = objections;
    this.restart = restart;
    changes = index.groupChanges();
  }

  /** One run of a worker. */
  public void check() throws IOException {
    var known = changes.known();
    if (restarting || (step(known) instanceof RoleStep.Rest && !hasTurn(known))) {
      return;
    }
    // After a crash, the rows here may ask for the deletion of a replica that is needed again.
    var row = changes.current();
    var afterTurn = hasTurn(row) ? row.withRestarting(Optional.empty()) : row;
    switch (step(row)) {
      case RoleStep.Rest() -> {
        if (hasTurn(row)) {
          changes.store(afterTurn);
        }
      }
      case RoleStep.Open(var founding) -> {
        files.request(founding);
        restartInTurn(row, "open");
      }
      case RoleStep.Close() -> {
        files.dismiss();
        restartInTurn(row, "delete");
      }
      case RoleStep.Report(var group) -> changes.store(afterTurn.with(group));
      case RoleStep.ReportCaughtUp(var group) -> {
        changes.catchUp(GROUP);
        // An old part of the log may have named it as a voter.
        if (own() == RoleStep.Own.VOTING) {
          changes.store(afterTurn.with(group));
        }
      }
      case RoleStep.ReportDeleted(var group) -> {
        files.discard();
        changes.store(afterTurn.with(group));
      }
    }
  }

  private RoleStep step(ChosenGroups row) {
    return row.find(GROUP)
        .map(group -> RoleStep.of(group, index.view().self(), own()))
        .orElseGet(RoleStep.Rest::new);
  }

  private RoleStep.Own own() {
    var self = index.view().self().raftPeer();
    return index
        .replica(GROUP)
        .map(
            replica ->
                replica.log().members().voters().stream().anyMatch(one -> one.id().equals(self))
                    ? RoleStep.Own.VOTING
                    : RoleStep.Own.OPEN)
        .orElse(RoleStep.Own.ABSENT);
  }

  private boolean hasTurn(ChosenGroups row) {
    return row.restarting().equals(Optional.of(index.view().self().nodeId()));
  }

  /** The row is older than the objections, so no other node has taken a turn since these. */
  private void restartInTurn(ChosenGroups row, String purpose) {
    if (waitsForTurn(row)) {
      return;
    }
    var reasons = objections.get();
    if (!reasons.isEmpty()) {
      if (!reasons.equals(logged)) {
        LOG.info("waiting to restart, since {}", String.join("; ", reasons));
      }
      logged = reasons;
    } else if (changes.store(row.withRestarting(Optional.of(index.view().self().nodeId())))) {
      LOG.info("restarting to {} this node's replica of {}", purpose, GROUP);
      restarting = true;
      restart.run();
    }
  }

  private boolean waitsForTurn(ChosenGroups row) {
    if (!row.restarting().equals(turn)) {
      turn = row.restarting();
      turnSeenNanos = System.nanoTime();
    }
    return turn.isPresent()
        && !hasTurn(row)
        && System.nanoTime() - turnSeenNanos < TURN_MAX.toNanos();
  }
}
