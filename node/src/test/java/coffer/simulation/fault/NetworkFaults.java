package coffer.simulation.fault;

import coffer.simulation.cluster.SimulatedNode;
import coffer.simulation.machine.Network;
import coffer.simulation.machine.Network.Cut;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Faults of the network between nodes. Clients still reach every node. */
final class NetworkFaults {
  private NetworkFaults() {}

  static void isolate(Injection fault) {
    var node = fault.victim();
    apply(fault, node, new Cut(route -> route.touches(node.host())));
  }

  static void partition(Injection fault) {
    var hosts = new ArrayList<>(fault.cluster.nodes().stream().map(SimulatedNode::host).toList());
    Collections.shuffle(hosts, fault.random);
    var side = hosts.subList(0, hosts.size() / 2);
    apply(
        fault,
        side,
        new Cut(route -> side.contains(route.client()) != side.contains(route.server())));
  }

  /**
   * Stops either the connections that a node dials or those that it accepts, as a firewall does.
   */
  static void cutOneWay(Injection fault) {
    var node = fault.victim();
    boolean outbound = fault.random.nextBoolean();
    apply(
        fault, node, new Cut(route -> node.host() == (outbound ? route.client() : route.server())));
  }

  static void cutLink(Injection fault) {
    var one = fault.victim();
    var other = fault.anyOf(fault.cluster.nodes().stream().filter(node -> node != one).toList());
    apply(
        fault,
        List.of(one, other),
        new Cut(route -> route.touches(one.host()) && route.touches(other.host())));
  }

  /** Stops either a node's calls or its Raft messages. */
  static void closePort(Injection fault) {
    var node = fault.victim();
    int port = SimulatedNode.PORT + fault.random.nextInt(2);
    apply(fault, node, new Cut(route -> route.touches(node.host()) && route.port() == port));
  }

  static void delay(Injection fault) {
    var node = fault.victim();
    var longest = Duration.ofMillis(50L << fault.random.nextInt(7));
    apply(fault, node, new Network.Delay(route -> route.touches(node.host()), longest));
  }

  static void reset(Injection fault) {
    var node = fault.victim();
    apply(
        fault,
        node,
        new Network.Resets(route -> route.touches(node.host()), 4 << fault.random.nextInt(4)));
  }

  private static void apply(Injection fault, Object target, Network.Rule rule) {
    fault.begin(target);
    fault.cluster.network().rules().add(rule);
    fault.hold(target);
    fault.cluster.network().rules().remove(rule);
  }
}
