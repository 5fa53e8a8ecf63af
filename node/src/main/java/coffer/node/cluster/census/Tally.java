package coffer.node.cluster.census;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/** The sums of a {@link Census} in progress. Pure; its memory depends on the nodes alone. */
final class Tally {
  private final Map<Holding.State, Long> blobs = new EnumMap<>(Holding.State.class);
  private final Map<String, Long> lacking = new HashMap<>();

  void add(Holding blob) {
    blobs.merge(blob.state(), 1L, Long::sum);
    blob.lacking().forEach(node -> lacking.merge(node.nodeId(), 1L, Long::sum));
  }

  Census census(String group, Census.Basis basis) {
    return new Census(
        group,
        basis,
        blobs.getOrDefault(Holding.State.MISPLACED, 0L),
        blobs.getOrDefault(Holding.State.DEGRADED, 0L),
        blobs.getOrDefault(Holding.State.UNAVAILABLE, 0L),
        blobs.getOrDefault(Holding.State.LOST, 0L),
        lacking);
  }
}
