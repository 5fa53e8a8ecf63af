package coffer.rig.fault;

import coffer.lab.cluster.ClusterStatus;
import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Operator;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The operator's commands that give nodes the role of an index node. All methods block. */
public record IndexRole(LocalCluster cluster) {
  /** The group of the index nodes. */
  static final String GROUP = "objects";

  private static final Duration HEALTHY_MAX = Duration.ofMinutes(3);

  /** Lets Coffer choose so many nodes of a new cluster, and returns when they take buckets. */
  public void choose(int count) throws IOException, InterruptedException {
    awaitHealth();
    set(cluster.nodesByZone().nodes().getFirst(), List.of("--nodes", Integer.toString(count)));
    awaitHealth();
  }

  /**
   * Moves the role from the group's leader to a node without it.
   *
   * @param at the node that gets the command
   * @return what the command has printed
   */
  String move(NodeId at) throws IOException {
    var status = ClusterStatus.of(cluster.network().endpoint(at));
    var group =
        status.groups().stream()
            .filter(each -> each.name().equals(GROUP) && each.leader().isPresent())
            .findFirst()
            .orElseThrow(() -> new NotInjectedException("no index node leads; see --index-nodes"));
    var chosen = new ArrayList<>(group.voters());
    chosen.remove(group.leader().orElseThrow());
    chosen.add(
        status.nodes().stream()
            .map(ClusterStatus.Node::id)
            .filter(id -> !group.voters().contains(id))
            .findFirst()
            .orElseThrow(() -> new NotInjectedException("all nodes are index nodes")));
    return set(at, chosen);
  }

  private String set(NodeId at, List<String> choice) throws IOException {
    var words = new ArrayList<>(List.of("index", "set", "--wait"));
    words.addAll(choice);
    return new Operator(cluster).run(at, words.toArray(String[]::new));
  }

  private void awaitHealth() throws IOException, InterruptedException {
    if (!cluster.awaitHealed(HEALTHY_MAX)) {
      throw new IOException("the cluster is not healthy around the choice of its index nodes");
    }
  }
}
