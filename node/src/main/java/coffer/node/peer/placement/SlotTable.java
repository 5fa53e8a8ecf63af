package coffer.node.peer.placement;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A node for each slot of each partition. A node that has several slots uses a drive for each. */
public final class SlotTable {
  private final List<String> nodes;
  private final int width;

  /** Positions in {@link #nodes}, partition by partition. */
  private final char[] slots;

  /** The source of a table's entries. */
  @FunctionalInterface
  public interface Entries {
    String node(int partition, int slot);
  }

  private SlotTable(List<String> nodes, int width, char[] slots) {
    this.nodes = nodes;
    this.width = width;
    this.slots = slots;
  }

  /**
   * @param width number of slots in each partition
   */
  public static SlotTable of(int width, Entries entries) {
    if (width < 1 || width > Code.WIDTH_MAX) {
      throw new IllegalArgumentException("a table has 1 to " + Code.WIDTH_MAX + " slots");
    }
    var ids = new String[Partitions.COUNT * width];
    Arrays.setAll(ids, at -> entries.node(at / width, at % width));
    var nodes = List.copyOf(new TreeSet<>(new HashSet<>(Arrays.asList(ids))));
    var positions = new HashMap<String, Integer>();
    nodes.forEach(node -> positions.put(node, positions.size()));
    var slots = new char[ids.length];
    for (int at = 0; at < ids.length; at++) {
      slots[at] = (char) Objects.requireNonNull(positions.get(ids[at])).intValue();
    }
    return new SlotTable(nodes, width, slots);
  }

  /** The ids of the nodes that have a slot, sorted. */
  public List<String> nodes() {
    return nodes;
  }

  public int width() {
    return width;
  }

  /** The id of a slot's node. */
  public String node(int partition, int slot) {
    return nodes.get(slots[partition * width + Objects.checkIndex(slot, width)]);
  }

  /** The nodes of a partition, slot by slot. */
  public List<String> row(int partition) {
    return IntStream.range(0, width).mapToObj(slot -> node(partition, slot)).toList();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SlotTable that
        && nodes.equals(that.nodes)
        && Arrays.equals(slots, that.slots);
  }

  @Override
  public int hashCode() {
    return 31 * nodes.hashCode() + width;
  }

  @Override
  public String toString() {
    return width + " slots on " + nodes;
  }
}
