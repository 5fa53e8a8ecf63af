package coffer.node.planner;

import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.SlotTable;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;

/**
 * Puts the nodes of each row in order. A node that stays keeps its shard's number. Reads go to data
 * shards, so these are given to the newcomers that have had fewest for their number of slots.
 */
final class Numbering {
  private static final int VACANT = -1;

  private final Domains domains;
  private final Shape shape;
  private final int[][] slots;

  /** For each node: its data shards, less its fair number, times the width. */
  private final int[] lead;

  private Numbering(Domains domains, Shape shape) {
    this.domains = domains;
    this.shape = shape;
    slots = new int[Partitions.COUNT][shape.width()];
    lead = new int[domains.nodes()];
  }

  /** Makes the table, and leaves the rows empty. */
  static SlotTable table(
      Domains domains, Shape shape, Rows rows, Optional<SlotTable> before, Random random) {
    var numbering = new Numbering(domains, shape);
    for (int row = 0; row < Partitions.COUNT; row++) {
      numbering.keep(row, rows, before);
    }
    for (int row = 0; row < Partitions.COUNT; row++) {
      numbering.fill(row, rows, random);
    }
    return SlotTable.of(
        shape.width(), (row, slot) -> domains.node(numbering.slots[row][slot]).id());
  }

  private void keep(int row, Rows rows, Optional<SlotTable> before) {
    Arrays.fill(slots[row], VACANT);
    int width = Math.min(shape.width(), before.map(SlotTable::width).orElse(0));
    for (int slot = 0; slot < width; slot++) {
      int node = domains.numberOf(before.orElseThrow().node(row, slot));
      if (node >= 0 && rows.ofNode(row, node) > 0) {
        give(row, slot, node, rows);
      }
    }
  }

  private void fill(int row, Rows rows, Random random) {
    var newcomers = new int[rows.size(row)];
    for (int node = 0, at = 0; at < newcomers.length; node++) {
      Arrays.fill(newcomers, at, at + rows.ofNode(row, node), node);
      at += rows.ofNode(row, node);
    }
    shuffle(newcomers, random);
    int next = 0;
    for (int slot = 0; slot < shape.width(); slot++) {
      if (slots[row][slot] != VACANT) {
        continue;
      }
      for (int other = next + 1; slot < shape.needed() && other < newcomers.length; other++) {
        // Only a clear difference overrules chance, which spreads each single number.
        if (lead[newcomers[other]] + shape.width() < lead[newcomers[next]]) {
          swap(newcomers, next, other);
        }
      }
      give(row, slot, newcomers[next++], rows);
    }
  }

  private void give(int row, int slot, int node, Rows rows) {
    slots[row][slot] = node;
    rows.add(row, node, -1);
    lead[node] += (slot < shape.needed() ? shape.width() : 0) - shape.needed();
  }

  static void shuffle(int[] numbers, Random random) {
    for (int at = numbers.length - 1; at > 0; at--) {
      swap(numbers, at, random.nextInt(at + 1));
    }
  }

  private static void swap(int[] numbers, int one, int other) {
    int kept = numbers[one];
    numbers[one] = numbers[other];
    numbers[other] = kept;
  }
}
