package coffer.node.planner;

import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.SlotTable;
import java.util.Optional;
import java.util.stream.IntStream;

/** A table in the making: how many slots of each partition each node has, without their order. */
final class Rows {
  private final Domains domains;
  private final byte[][] byNode;
  private final byte[][] byDomain;
  private final int[] sizes = new int[Partitions.COUNT];
  private final int[] totals;

  Rows(Domains domains) {
    this.domains = domains;
    byNode = new byte[Partitions.COUNT][domains.nodes()];
    byDomain = new byte[Partitions.COUNT][domains.size()];
    totals = new int[domains.nodes()];
  }

  /** The rows of a table, without the slots of nodes that have been removed. */
  static Rows of(Domains domains, Optional<SlotTable> table) {
    var rows = new Rows(domains);
    for (int row = 0; table.isPresent() && row < Partitions.COUNT; row++) {
      for (int slot = 0; slot < table.get().width(); slot++) {
        int node = domains.numberOf(table.get().node(row, slot));
        if (node >= 0) {
          rows.add(row, node, 1);
        }
      }
    }
    return rows;
  }

  /** A copy without the slots that exceed the limits of their nodes. */
  Rows cutTo(Limits limits) {
    var rows = new Rows(domains);
    for (int row = 0; row < Partitions.COUNT; row++) {
      var slots = byNode[row];
      for (int node = 0; node < slots.length; node++) {
        if (slots[node] > 0) {
          rows.add(row, node, Math.min(slots[node], limits.ofNode(node)));
        }
      }
    }
    return rows;
  }

  void add(int row, int node, int slots) {
    byNode[row][node] += (byte) slots;
    byDomain[row][domains.of(node)] += (byte) slots;
    sizes[row] += slots;
    totals[node] += slots;
  }

  void addAll(Rows other) {
    for (int row = 0; row < Partitions.COUNT; row++) {
      for (int node = 0; other.size(row) > 0 && node < totals.length; node++) {
        add(row, node, other.ofNode(row, node));
      }
    }
  }

  int ofNode(int row, int node) {
    return byNode[row][node];
  }

  int ofDomain(int row, int domain) {
    return byDomain[row][domain];
  }

  int size(int row) {
    return sizes[row];
  }

  /** The slots of a node in all rows. */
  int total(int node) {
    return totals[node];
  }

  /** Whether no domain exceeds its limit. */
  boolean areWithin(Limits limits) {
    var peaks = peaks(byDomain);
    return IntStream.range(0, peaks.length).allMatch(at -> peaks[at] <= limits.ofDomain(at));
  }

  /** The most slots that each node and domain has in any row. */
  Limits peaks() {
    return new Limits(peaks(byNode), peaks(byDomain));
  }

  private static int[] peaks(byte[][] counts) {
    var peaks = new int[counts[0].length];
    for (var row : counts) {
      for (int at = 0; at < row.length; at++) {
        peaks[at] = Math.max(peaks[at], row[at]);
      }
    }
    return peaks;
  }
}
