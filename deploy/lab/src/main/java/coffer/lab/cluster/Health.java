package coffer.lab.cluster;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/** The health of a cluster, as reported by its nodes. */
record Health(Topology topology, NodeNetwork network) {
  private static final Duration POLL = Duration.ofMillis(200);
  private static final int POLLS_AFTER_END = 5;

  /** Whether every node serves and reports that no replicas are missing. */
  boolean whole() {
    return topology.nodes().stream()
        .map(network::endpoint)
        .allMatch(
            endpoint ->
                topology.equals(new Topology(1, 1))
                    ? ClusterStatus.ready(endpoint)
                    : whole(endpoint));
  }

  /**
   * Waits until the cluster is healthy; gives up early if a node has ended, since nothing restarts
   * it.
   *
   * @param ended whether any node has ended
   */
  boolean awaitHealthy(Duration atMost, BooleanSupplier ended) throws InterruptedException {
    return await(this::whole, atMost, ended);
  }

  /**
   * Waits until each node has completed a scrub that began after {@code since}, in ms since 1970.
   */
  boolean awaitScrubbed(long since, Duration atMost) throws InterruptedException {
    return await(() -> scrubbed(since), atMost, () -> false);
  }

  private static boolean await(BooleanSupplier well, Duration atMost, BooleanSupplier ended)
      throws InterruptedException {
    var deadline = System.nanoTime() + atMost.toNanos();
    for (int polls = 1; !well.getAsBoolean(); polls++) {
      if (System.nanoTime() > deadline || (ended.getAsBoolean() && polls >= POLLS_AFTER_END)) {
        return false;
      }
      Thread.sleep(POLL);
    }
    return true;
  }

  private boolean scrubbed(long since) {
    try {
      return ClusterStatus.of(network.endpoint(topology.nodes().getFirst())).nodes().stream()
          .allMatch(node -> node.scrubbedAt() >= since);
    } catch (IOException silent) {
      return false;
    }
  }

  private boolean whole(URI endpoint) {
    try {
      var status = ClusterStatus.of(endpoint);
      var alive = status.nodes().stream().filter(ClusterStatus.Node::alive).count();
      return status.healthy() && status.underReplicated() == 0 && alive == topology.nodes().size();
    } catch (IOException silent) {
      return false;
    }
  }

  /** Returns the leader of a group, as reported by any node. */
  Optional<NodeId> leader(String group) {
    return reported(group, found -> found.leader().stream()).stream().findFirst();
  }

  /** Returns the voters of a group, as reported by any node; empty if none answers. */
  List<NodeId> voters(String group) {
    return reported(group, found -> found.voters().stream());
  }

  private List<NodeId> reported(String group, Function<ClusterStatus.Group, Stream<String>> ids) {
    for (var node : topology.nodes()) {
      try {
        var status = ClusterStatus.of(network.endpoint(node));
        var nodes =
            status.groups().stream()
                .filter(each -> each.name().equals(group))
                .flatMap(ids)
                .flatMap(id -> withId(status, id).stream())
                .sorted(NodeId.ORDER)
                .toList();
        if (!nodes.isEmpty()) {
          return nodes;
        }
      } catch (IOException silent) {
        // Another node may know.
      }
    }
    return List.of();
  }

  private Optional<NodeId> withId(ClusterStatus status, String id) {
    return status.nodes().stream()
        .filter(node -> node.id().equals(id))
        .map(node -> URI.create(node.url()))
        .flatMap(url -> topology.nodes().stream().filter(node -> isAt(node, url)))
        .findFirst();
  }

  private boolean isAt(NodeId node, URI url) {
    return network.host(node).equals(url.getHost())
        && (network.s3Port(node) == url.getPort() || network.clusterPort(node) == url.getPort());
  }
}
