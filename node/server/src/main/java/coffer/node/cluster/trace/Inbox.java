package coffer.node.cluster.trace;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The events of other nodes that wait for the reader of a trace. It never makes a node wait: beyond
 * its limit it counts requests, and of each node's state it keeps the latest. Thread-safe.
 */
final class Inbox {
  private final List<TraceEvent> requests = new ArrayList<>();
  private final Map<String, Long> dropped = new LinkedHashMap<>();
  private final Map<String, TraceEvent> states = new HashMap<>();
  private final Map<String, TraceEvent> untold = new LinkedHashMap<>();

  synchronized void add(String node, TraceEvent event) {
    switch (event) {
      case TraceEvent.Request _ when requests.size() < Tracer.WAITING_MAX -> requests.add(event);
      case TraceEvent.Request _ -> dropped.merge(node, 1L, Long::sum);
      case TraceEvent.Dropped(var _, var count) -> dropped.merge(node, count, Long::sum);
      case TraceEvent.Start _ -> {
        if (states.put(node, event) instanceof TraceEvent.Untraced) {
          untold.put(node, new TraceEvent.Traced(node));
        }
      }
      case TraceEvent.Untraced _ -> {
        if (!event.equals(states.put(node, event))) {
          untold.put(node, event);
        }
      }
      case TraceEvent.Traced _, TraceEvent.Unknown _ -> {}
    }
  }

  synchronized void addUnlessKnown(TraceEvent.Untraced event) {
    if (!knows(event.node())) {
      add(event.node(), event);
    }
  }

  /** Whether the node has begun to send, or has failed to. */
  synchronized boolean knows(String node) {
    return states.containsKey(node);
  }

  synchronized List<TraceEvent> take() {
    var events = new ArrayList<>(untold.values());
    events.addAll(requests);
    dropped.forEach((node, count) -> events.add(new TraceEvent.Dropped(node, count)));
    untold.clear();
    requests.clear();
    dropped.clear();
    return events;
  }
}
