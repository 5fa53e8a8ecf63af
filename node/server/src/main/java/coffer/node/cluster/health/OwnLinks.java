package coffer.node.cluster.health;

import coffer.node.cluster.status.NodeStatus;
import coffer.node.cluster.status.PeerView.Link;
import coffer.node.cluster.status.PeerView.LinkFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which links of this node must be probed, and which have failed for long. Thread-safe. */
final class OwnLinks {
  /** Longer than all nodes need to notice that another one has started or stopped. */
  static final Duration LASTING_AFTER = Duration.ofSeconds(5);

  private final LongSupplier nanoTime;
  private final Map<Link, Long> failingSince = new HashMap<>();

  OwnLinks(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * The nodes that this one would dial as a candidate or leader. Only voters have any, so the
   * number of probes grows with the cluster, and not with its square.
   */
  static Set<String> raftTargets(String self, List<NodeStatus.Group> groups) {
    return groups.stream()
        .filter(group -> group.voters().contains(self))
        .flatMap(group -> Stream.concat(group.voters().stream(), group.listeners().stream()))
        .filter(id -> !id.equals(self))
        .collect(Collectors.toSet());
  }

  /**
   * Takes note of the links that fail now.
   *
   * @param runs whether there is any sign that the node with an id is running
   */
  synchronized List<LinkFault> faults(Set<Link> failing, Predicate<String> runs) {
    long now = nanoTime.getAsLong();
    failingSince.keySet().removeIf(link -> !failing.contains(link) || !runs.test(link.nodeId()));
    var faults = new ArrayList<LinkFault>();
    for (var link : failing) {
      long since = failingSince.computeIfAbsent(link, _ -> now);
      faults.add(new LinkFault(link, now - since >= LASTING_AFTER.toNanos()));
    }
    return faults;
  }
}
