package coffer.node.rekey;

import coffer.admin.AdminException;
import coffer.admin.AdminNode;
import coffer.admin.AdminRoute;
import coffer.node.rekey.NodeSteps.Action;
import coffer.node.rekey.NodeSteps.Standing;
import coffer.node.rekey.NodeSteps.Step;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Has all nodes take the steps of a run, one node after the other. Fails if one does not answer.
 */
record AllNodes(Reporter reporter, Leak leak) {
  /** Calls {@link NodeSteps#synchronize} on each node, beginning with this one. */
  Map<AdminNode, Standing> synchronize() {
    var call = reporter.call();
    var standings = new LinkedHashMap<AdminNode, Standing>();
    call.nodes().stream()
        .sorted(Comparator.comparing(node -> !node.id().equals(call.self().id())))
        .forEach(
            node ->
                naming(
                    node,
                    () ->
                        standings.put(
                            node, call.ask(node, RekeyRoutes.SYNCHRONIZE, AdminRoute.NONE))));
    return standings;
  }

  /** Takes a step once for each group of the index, on a node that has the group's rows. */
  void inEachGroup(Action action, Consumer<RekeyEvent> events) {
    var replicas = new TreeMap<String, AdminNode>();
    synchronize()
        .forEach(
            (node, standing) ->
                standing.groups().forEach(group -> replicas.putIfAbsent(group, node)));
    replicas.forEach((group, node) -> take(node, new Step(action, leak, group, 0), events));
  }

  Findings onEachNode(Action action, long untilMillis) {
    var findings = new Findings();
    reporter
        .call()
        .nodes()
        .forEach(node -> take(node, new Step(action, leak, null, untilMillis), findings::add));
    return findings;
  }

  private void take(AdminNode node, Step step, Consumer<RekeyEvent> events) {
    naming(node, () -> reporter.call().follow(node, RekeyRoutes.STEP, step, events));
    // A stream that was left early looks like one that found nothing.
    reporter.requireOpen();
  }

  private static void naming(AdminNode node, Runnable call) {
    try {
      call.run();
    } catch (AdminException failed) {
      throw new AdminException(
          failed.status(), failed.code(), "node " + node.name() + ": " + failed.getMessage());
    }
  }
}
