package coffer.node.planner;

import coffer.node.peer.placement.Partitions;
import coffer.node.planner.Topology.Node;
import coffer.node.planner.Topology.State;
import java.util.function.IntPredicate;

/**
 * The slots that no working drive can take without breaking the promise. They stay on a node that
 * is leaving, out or short of drives.
 */
final class StuckSlots {
  private final Domains domains;
  private final Shape shape;
  private final int[] usable;
  private final int[] usableInDomain;
  private final int count;
  private final Rows stuck;

  private StuckSlots(Domains domains, Shape shape) {
    this.domains = domains;
    this.shape = shape;
    usable = domains.each(Node::usableDrives);
    usableInDomain = domains.sums(usable);
    count = shape.width() - shape.placeable(domains);
    stuck = new Rows(domains);
  }

  static Rows of(Domains domains, Shape shape, Rows before) {
    var slots = new StuckSlots(domains, shape);
    for (int row = 0; slots.count > 0 && row < Partitions.COUNT; row++) {
      slots.choose(row, before);
    }
    return slots.stuck;
  }

  private void choose(int row, Rows before) {
    IntPredicate holds = node -> before.ofNode(row, node) > usable[node] + stuck.ofNode(row, node);
    IntPredicate leaves = node -> domains.node(node).state() == State.LEAVING;
    // A piece on a leaving node can still be read, so rebuilding the others comes first.
    take(row, holds.and(leaves));
    take(row, holds);
    take(row, leaves.negate());
  }

  private void take(int row, IntPredicate eligible) {
    for (int step = 0; step < domains.nodes() && stuck.size(row) < count; step++) {
      int node = (row + step) % domains.nodes();
      int domain = domains.of(node);
      while (stuck.size(row) < count
          && usable[node] + stuck.ofNode(row, node) < domains.node(node).drives()
          && usableInDomain[domain] + stuck.ofDomain(row, domain) < shape.domainMax()
          && eligible.test(node)) {
        stuck.add(row, node, 1);
      }
    }
  }
}
