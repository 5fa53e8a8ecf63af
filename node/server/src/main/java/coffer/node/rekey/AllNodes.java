package coffer.node.rekey;

import coffer.admin.AdminException;
import coffer.admin.AdminNode;
import coffer.admin.AdminRoute;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.rekey.NodeSteps.Action;
import coffer.node.rekey.NodeSteps.Standing;
import coffer.node.rekey.NodeSteps.Step;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Has all nodes take the steps of a run, one node after the other. Fails if one does not answer.
 */
record AllNodes(Reporter reporter, Leak leak, Supplier<GroupDirectory> directory) {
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
    var standings = synchronize();
    replicas(directory.get(), standings)
        .forEach((group, node) -> take(node, new Step(action, leak, group, 0), events));
  }

  /** A node for each group. Fails for a listed group that none has, since it may need the key. */
  static Map<String, AdminNode> replicas(
      GroupDirectory directory, Map<AdminNode, Standing> standings) {
    var replicas = new TreeMap<String, AdminNode>();
    standings.forEach(
        (node, standing) -> standing.groups().forEach(group -> replicas.putIfAbsent(group, node)));
    for (var group : directory.groups()) {
      if (!replicas.containsKey(group.name())) {
        throw AdminException.conflict(
            "no node has the rows of the index group " + group.name() + ": see coffer status");
      }
    }
    return replicas;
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
