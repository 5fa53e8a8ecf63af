package coffer.rig.health;

import coffer.lab.cluster.NodeId;
import java.util.Set;

/**
 * What the faults do to a cluster at one moment, as far as processes and disks do not show it.
 *
 * @param active whether any fault is being injected, holds or is being reverted, except one that
 *     only makes nodes slow
 * @param cuts pairs of nodes that do not reach each other in either direction
 * @param recovering whether a quorum is being recovered: members change, and data may be lost
 * @param lostZones zones that have lost all their nodes at once, and so their directory buckets
 */
public record Disturbance(
    boolean active, Set<Set<NodeId>> cuts, boolean recovering, Set<String> lostZones) {
  /** No fault. */
  public static final Disturbance NONE = new Disturbance(false, Set.of(), false, Set.of());

  public Disturbance {
    cuts = Set.copyOf(cuts);
    lostZones = Set.copyOf(lostZones);
  }

  boolean separates(NodeId one, NodeId other) {
    return !one.equals(other) && cuts.contains(Set.of(one, other));
  }
}
