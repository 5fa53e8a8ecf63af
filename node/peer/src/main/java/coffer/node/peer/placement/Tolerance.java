package coffer.node.peer.placement;

import coffer.node.runtime.Count;
import java.util.ArrayList;

/** If up to this many zones, nodes or drives fail at once, every object is still served. */
public record Tolerance(int zones, int nodes, int drives) {
  public static final Tolerance NONE = new Tolerance(0, 0, 0);

  public Tolerance and(Tolerance other) {
    return new Tolerance(
        Math.min(zones, other.zones), Math.min(nodes, other.nodes), Math.min(drives, other.drives));
  }

  public boolean reaches(Tolerance target) {
    return and(target).equals(target);
  }

  /** For example {@code 1 node, or 2 drives}, or {@code none}. */
  public String text() {
    var losses = new ArrayList<String>();
    if (zones > 0) {
      losses.add(Count.of(zones, "zone"));
    }
    if (nodes > 0) {
      losses.add(Count.of(nodes, "node"));
    }
    if (drives > 0) {
      losses.add(Count.of(drives, "drive"));
    }
    return losses.isEmpty() ? "none" : String.join(", or ", losses);
  }
}
