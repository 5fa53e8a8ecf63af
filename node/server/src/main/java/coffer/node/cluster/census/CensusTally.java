package coffer.node.cluster.census;

import coffer.node.cluster.census.Holding.State;
import coffer.node.peer.placement.Margin;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The sums of a {@link BlobCensus} in progress. Pure; its memory depends on the nodes alone. */
final class CensusTally {
  private final Map<State, Long> states = new EnumMap<>(State.class);
  private final Map<String, Long> lacking = new HashMap<>();
  private Margin margin = Margin.UNLIMITED;
  private long onReadOnlyDrives;

  /** Counts so many blobs that are held alike. */
  void add(Holding blob, long times, BlobVerdict verdict) {
    if (times > 0 && blob.state() != State.WHOLE) {
      margin = margin.and(verdict.margin(blob));
      onReadOnlyDrives += blob.readOnly().isEmpty() ? 0 : times;
      states.merge(blob.state(), times, Long::sum);
      blob.lacking().forEach(slot -> lacking.merge(slot.nodeId(), times, Long::sum));
    }
  }

  /**
   * @param factor by which a sample is extrapolated; unreadable blobs never are
   */
  void add(CensusTally other, double factor) {
    margin = margin.and(other.margin);
    onReadOnlyDrives += other.onReadOnlyDrives;
    other.states.forEach(
        (state, blobs) ->
            states.merge(
                state,
                state.isReadable() ? Math.round((double) blobs * factor) : blobs,
                Long::sum));
    other.lacking.forEach(
        (node, pieces) -> lacking.merge(node, Math.round((double) pieces * factor), Long::sum));
  }

  boolean isOnlyMoving() {
    return states.keySet().equals(Set.of(State.MOVING));
  }

  BlobCensus census(String group, BlobCensus.Basis basis, long blobs, boolean estimated) {
    return new BlobCensus(
        group, basis, blobs, states, lacking, estimated, margin, onReadOnlyDrives);
  }
}
