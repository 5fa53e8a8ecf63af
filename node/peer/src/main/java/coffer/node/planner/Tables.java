package coffer.node.planner;

import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.SlotTable;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/** Plans one table, of copies or of shards. */
final class Tables {
  /** The fill of a node from which a partition's slots move closer together to relieve it. */
  static final double FILL_MAX = 0.9;

  /** They spread again only well below that, or they would go back and forth. */
  static final double FILL_TO_RETURN = 0.8;

  private static final double GAIN_TO_LEAVE = 1.1;
  private static final double LOSS_TO_RETURN = 1.05;

  /** An empty store is planned as if this full, so that a node without any room is noticed. */
  private static final double FILL_MIN = 0.01;

  private Tables() {}

  /** Returns the current table if it is good enough. */
  static SlotTable plan(Domains domains, Shape shape, Optional<SlotTable> current, long seed) {
    int width = shape.placeable(domains);
    var nodes = domains.topology().nodes();
    if (nodes.size() == 1 && width == shape.width()) {
      return SlotTable.of(width, (_, _) -> nodes.getFirst().id());
    }
    var before = Rows.of(domains, current);
    var limits = limits(domains, shape, before);
    var stuck = StuckSlots.of(domains, shape, before);
    var rows = before.cutTo(limits);
    var shares =
        current.isPresent()
            ? Shares.startingFrom(rows, domains, limits, width)
            : Shares.of(domains, limits, width);
    if (current.filter(table -> table.width() == shape.width()).isPresent()
        && isUnchanged(domains, shape, before, rows, stuck)
        && rows.areWithin(limits)
        && shares.areMetBy(rows, 1)) {
      return current.orElseThrow();
    }
    var random = new Random(seed);
    new Balancer(domains, limits, shares.rounded(limits, rows), before, rows, random)
        .balance(width, () -> shares.areMetBy(rows, 0.5));
    rows.addAll(stuck);
    return Numbering.table(domains, shape, rows, current, random);
  }

  /** The lowest fill of the fullest node that any table of this shape can reach. */
  static double lowestFill(Domains domains, Shape shape, double rawBytes) {
    var loosest = Limits.choices(domains, shape).getLast();
    return Shares.of(domains, loosest, shape.placeable(domains)).fill(rawBytes);
  }

  /**
   * The widest spread at which the data fits. It depends on the sum of all used bytes and not on
   * who holds them, so moving data does not change the answer.
   */
  private static Limits limits(Domains domains, Shape shape, Rows before) {
    var topology = domains.topology();
    double rawBytes = Math.max((double) topology.usedBytes(), FILL_MIN * topology.capacityBytes());
    var choices = Limits.choices(domains, shape);
    if (Shares.of(domains, choices.getFirst(), shape.placeable(domains)).fill(rawBytes)
        <= FILL_TO_RETURN) {
      return choices.getFirst();
    }
    double lowest = lowestFill(domains, shape, rawBytes);
    var peaks = before.peaks();
    for (var limits : choices) {
      var shares = Shares.of(domains, limits, shape.placeable(domains));
      double bearable =
          limits.allow(peaks)
              ? Math.max(FILL_MAX, lowest * GAIN_TO_LEAVE)
              : Math.max(FILL_TO_RETURN, lowest * LOSS_TO_RETURN);
      if (shares.fill(rawBytes) <= bearable) {
        return limits.snug(domains, shares, choices.getFirst());
      }
    }
    return choices.getLast();
  }

  /** Whether each slot is within the limits or stuck where it is. */
  private static boolean isUnchanged(
      Domains domains, Shape shape, Rows before, Rows rows, Rows stuck) {
    return IntStream.range(0, Partitions.COUNT).allMatch(row -> before.size(row) == shape.width())
        && IntStream.range(0, domains.nodes())
            .allMatch(node -> rows.total(node) + stuck.total(node) == before.total(node));
  }
}
