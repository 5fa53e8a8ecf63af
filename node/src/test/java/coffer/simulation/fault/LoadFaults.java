package coffer.simulation.fault;

import coffer.simulation.limit.Limit;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;

/** Clients that ask too much of a cluster, or hold on to it. */
final class LoadFaults {
  private static final int BURST = 8;

  /** The longest hold of a read in a seed, and the two reviews that end and release it. */
  private static final Duration HOLD_MAX = Duration.ofMinutes(2);

  private LoadFaults() {}

  /** Shrinks some queues of one node or of all, and sends more requests at once than fit. */
  static void fillQueues(Injection fault) {
    var gateway = fault.victim();
    var nodes = fault.random.nextBoolean() ? List.of(gateway) : fault.cluster.nodes();
    var small = new EnumMap<Limit, Long>(Limit.class);
    for (int count = fault.random.nextInt(3); count >= 0; count--) {
      var limit = fault.anyOf(Limit.of(Limit.Span.FAULT));
      if (fault.claim(limit)) {
        small.put(limit, limit.small(fault.random));
      }
    }
    if (!small.isEmpty()) {
      fault.begin(small + " on " + nodes);
      nodes.forEach(node -> node.smallLimits().putAll(small));
      for (int request = 0; request < BURST; request++) {
        fault.clients.sendAny(gateway);
      }
      fault.hold(gateway);
      nodes.forEach(node -> node.smallLimits().keySet().removeAll(small.keySet()));
    }
  }

  /** The space of the deleted objects must still be free at the end of the run. */
  static void abandonDownloads(Injection fault) {
    var gateway = fault.victim();
    if (gateway.serves() && fault.clients.abandonDownloads(gateway)) {
      fault.cluster.noteHold(HOLD_MAX);
      fault.begin(gateway);
    }
  }
}
