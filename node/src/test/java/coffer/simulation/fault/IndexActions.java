package coffer.simulation.fault;

import coffer.admin.AdminRoute;
import coffer.node.admin.storage.IndexRoutes;
import coffer.node.cluster.status.IndexNodes;
import coffer.simulation.cluster.CrashPoint;
import coffer.simulation.cluster.IndexPlan;
import coffer.simulation.cluster.SimulatedNode;
import coffer.simulation.cluster.Time;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** What operators and clients do only in a cluster that has or gets index nodes. */
final class IndexActions {
  private static final Duration ACTION_MAX = Duration.ofMinutes(15);
  private static final int FEW = 3;
  private static final int MANY = 5;

  private IndexActions() {}

  /**
   * Founds the group of objects or moves its role, with crashes at the steps. If two of these
   * overlap, the operator has changed their mind.
   */
  static void choose(Injection fault) {
    fault.begin("the index nodes");
    Crashes.during(
        fault,
        CrashPoint.Operation.ROLE,
        () -> {
          requireChoice(fault);
          if (fault.random.nextInt(4) == 0) {
            Time.sleep(Duration.ofMillis(fault.random.nextInt(20_000)));
            // This is refused once the index nodes take buckets.
            OperatorActions.succeeds(fault.cluster.any(), IndexRoutes.CANCEL, AdminRoute.NONE);
          }
          requireSettled(fault);
        });
    fault.clients.useIndexNodes(ACTION_MAX);
  }

  /** Creates, fills, empties and deletes a bucket, with crashes at the steps. */
  static void createAndDeleteBucket(Injection fault) {
    fault.begin("a bucket");
    Crashes.during(
        fault, CrashPoint.Operation.BUCKET, () -> fault.clients.createAndDeleteBucket(ACTION_MAX));
  }

  private static void requireChoice(Injection fault) {
    Time.retry("index nodes can be chosen", ACTION_MAX, () -> set(fault, fault.cluster.nodes()));
  }

  private static IndexNodes set(Injection fault, List<SimulatedNode> among) {
    var ids = new ArrayList<>(among.stream().map(SimulatedNode::id).toList());
    ids.removeIf(String::isEmpty);
    Collections.shuffle(ids, fault.random);
    int count = ids.size() >= MANY && fault.random.nextInt(3) == 0 ? MANY : FEW;
    var choice =
        among.equals(fault.cluster.nodes()) && fault.random.nextInt(4) == 0
            ? new IndexRoutes.Choice(List.of(), count)
            : new IndexRoutes.Choice(List.copyOf(ids.subList(0, count)), null);
    return fault.anyOf(among).admin(IndexRoutes.SET, choice).getFirst();
  }

  /** Chooses again if the choice was taken back, or has lost a node. */
  private static void requireSettled(Injection fault) {
    Time.require(
        "the chosen nodes hold the index, and no others",
        ACTION_MAX,
        () -> {
          var shown = show(fault.cluster.any());
          long chosen = shown.nodes().stream().filter(IndexNodes.Node::chosen).count();
          if (shown.state() != IndexNodes.State.CANCELLING && chosen != FEW && chosen != MANY) {
            shown = set(fault, fault.cluster.nodes());
          }
          return shown.settled() ? List.of() : List.of(shown.text());
        });
  }

  /** Chooses others in place of a node that is to leave. Fails as a request does. */
  static void relieve(Injection fault, SimulatedNode leaving, SimulatedNode through) {
    if (fault.cluster.setup().index() != IndexPlan.OFF
        && show(through).nodes().stream()
            .anyMatch(node -> node.chosen() && node.id().equals(leaving.id()))) {
      set(fault, fault.cluster.nodes().stream().filter(node -> node != leaving).toList());
    }
  }

  /** Chooses new index nodes in place of those that a recovery has removed. */
  static void replaceLost(Injection fault) {
    if (fault.cluster.hasIndexNodes()) {
      requireSettled(fault);
    }
  }

  private static IndexNodes show(SimulatedNode through) {
    return through.admin(IndexRoutes.SHOW, AdminRoute.NONE).getFirst();
  }
}
