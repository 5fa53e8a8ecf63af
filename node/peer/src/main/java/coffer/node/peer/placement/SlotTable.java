package coffer.node.peer.placement;

import coffer.cache.Caches;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A node for each slot of each partition. A node that has several slots uses a drive for each. */
public final class SlotTable {
  /** Several times the number of different questions that one status asks of a table. */
  private static final int FINDINGS_BYTES_MAX = 512 << 10;

  /** Questions and answers are about nodes, each of which takes so much in them. */
  private static final long FINDING_BYTES_PER_NODE = 200;

  private final List<String> nodes;
  private final int width;

  /** Positions in {@link #nodes}, partition by partition. */
  private final char[] slots;

  private volatile @Nullable List<Spread> spreads;
  private final Map<Question<?>, Object> findings =
      Caches.<Question<?>, Object>ofBytes(FINDINGS_BYTES_MAX, (_, _) -> findingBytes())
          .build()
          .asMap();

  /**
   * A pure function of a table that walks all its partitions. Implement it with a record of the
   * function's other arguments, since equal questions share their answer.
   */
  public interface Question<T> {
    T answer(SlotTable table);
  }

  /** So many partitions that have the same number of slots on each node. */
  public record Spread(Map<String, Integer> slots, int partitions) {
    /** The slots that have a drive, given the number of each node's. */
    public Map<String, Integer> within(ToIntFunction<String> drives) {
      var left = new HashMap<>(slots);
      left.replaceAll((node, count) -> Math.min(count, drives.applyAsInt(node)));
      left.values().removeIf(count -> count == 0);
      return left;
    }
  }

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

  /**
   * The different ways in which partitions are spread over the nodes; few, unless these are many.
   */
  public List<Spread> spreads() {
    if (nodes.size() == 1) {
      return List.of(new Spread(Map.of(nodes.getFirst(), width), Partitions.COUNT));
    }
    var known = spreads;
    if (known == null) {

      var rows = new HashMap<List<String>, Integer>();
      for (int partition = 0; partition < Partitions.COUNT; partition++) {
        rows.merge(row(partition).stream().sorted().toList(), 1, Integer::sum);
      }
      known =
          rows.entrySet().stream()
              .map(
                  row ->
                      new Spread(
                          row.getKey().stream()
                              .collect(
                                  Collectors.toUnmodifiableMap(node -> node, _ -> 1, Integer::sum)),
                          row.getValue()))
              .toList();
      spreads = known;
    }
    return known;
  }

  /** Answers a question, from memory if it was asked lately. The answer must be immutable. */
  @SuppressWarnings("unchecked") // each value is the answer of its key
  public <T> T find(Question<T> question) {
    var known = (T) findings.get(question);
    if (known == null) {
      known = question.answer(this);

      findings.put(question, known);
    }
    return known;
  }

  private long findingBytes() {
    return FINDING_BYTES_PER_NODE * nodes.size();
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
