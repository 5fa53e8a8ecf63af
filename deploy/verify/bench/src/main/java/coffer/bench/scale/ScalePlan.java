package coffer.bench.scale;

import coffer.bench.wire.Endpoint;
import java.nio.file.Path;
import java.util.List;

/**
 * The plan of a scale run, which measures each cluster with each number of objects.
 *
 * @param given running clusters; empty to start clusters of {@code nodes}
 * @param nodes sizes of the clusters to start on this machine, one at a time
 * @param objects numbers of objects per bucket, in ascending order, since objects are added to the
 *     existing ones
 * @param launcher path of {@code deploy/bin/coffer}
 * @param folder for the data of the clusters
 * @param port of the first node
 */
public record ScalePlan(
    List<List<Endpoint>> given,
    List<Integer> nodes,
    List<Integer> objects,
    Path launcher,
    Path folder,
    int port) {

  public ScalePlan {
    given = List.copyOf(given);
    nodes = List.copyOf(nodes);
    objects = objects.stream().sorted().toList();
  }

  /** Returns the sizes of the clusters to start. */
  public List<Integer> started() {
    return given.isEmpty() ? nodes : List.of();
  }
}
