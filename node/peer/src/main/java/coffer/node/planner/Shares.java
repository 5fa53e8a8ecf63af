package coffer.node.planner;

import coffer.node.peer.placement.Partitions;
import coffer.node.planner.Topology.State;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.IntUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The number of slots that each node should have: by capacity, as far as the limits allow. */
final class Shares {
  /** How far a node may be from its share before anything moves. */
  static final double TOLERANCE = 0.03;

  private static final double TOLERANCE_WHEN_FULL = 0.01;
  private static final double FILL_WITH_FAILED_DRIVE = 0.8;
  private static final double ROUNDING = 1e-6;
  private static final double SLOT_BYTES_MAX = 1e24;
  private static final int BISECTIONS = 56;

  private final Domains domains;
  private final int slots;
  private final double[] shares;

  private Shares(Domains domains, int slots, double[] shares) {
    this.domains = domains;
    this.slots = slots;
    this.shares = shares;
  }

  static Shares of(Domains domains, Limits limits, int width) {
    return of(domains, limits, width, _ -> Integer.MAX_VALUE, new double[domains.nodes()]);
  }

  /**
   * The shares with regard to the slots that nodes have now. A full node gets no more, unless
   * nobody else can take them. A node with a failed drive keeps its slots while it has room: it
   * rebuilds that drive's pieces anyway, and the drive will probably be replaced.
   */
  static Shares startingFrom(Rows now, Domains domains, Limits limits, int width) {
    double slotBytes = Math.max(1, (double) domains.topology().usedBytes() / Math.max(1, width));
    var kept = new double[domains.nodes()];
    for (int node = 0; node < kept.length; node++) {
      double room = domains.capacity(node).slots(slotBytes / FILL_WITH_FAILED_DRIVE);
      kept[node] = isFull(domains, node) ? 0 : Math.min(now.total(node), room * Partitions.COUNT);
    }
    IntUnaryOperator slotsMax = node -> isFull(domains, node) ? now.total(node) : Integer.MAX_VALUE;
    var sparing = of(domains, limits, width, slotsMax, kept);
    return DoubleStream.of(sparing.shares).sum() + ROUNDING >= sparing.slots
        ? sparing
        : of(domains, limits, width);
  }

  private static boolean isFull(Domains domains, int node) {
    return domains.node(node).state() == State.FULL;
  }

  private static Shares of(
      Domains domains, Limits limits, int width, IntUnaryOperator slotsMax, double[] kept) {
    var most = new double[domains.nodes()];
    Arrays.setAll(
        most, node -> Math.min(limits.ofNode(node) * Partitions.COUNT, slotsMax.applyAsInt(node)));
    var all = IntStream.range(0, most.length).toArray();
    for (int domain = 0; domain < domains.size(); domain++) {
      int current = domain;
      var nodes = IntStream.of(all).filter(node -> domains.of(node) == current).toArray();
      pour(domains, nodes, limits.ofDomain(domain) * Partitions.COUNT, most, kept);
    }
    pour(domains, all, width * Partitions.COUNT, most, kept);
    return new Shares(domains, width * Partitions.COUNT, most);
  }

  /**
   * Water-filling: divides slots among nodes by capacity.
   *
   * @param most the limit of each node, which is replaced by its part
   * @param kept the slots that each node would keep on account of its failed drives
   */
  private static void pour(Domains domains, int[] nodes, int slots, double[] most, double[] kept) {
    if (IntStream.of(nodes).mapToDouble(node -> most[node]).sum() <= slots) {
      return;
    }
    // Looks for the most data at which the nodes still have room for all slots.
    double fits = 1;
    double exceeds = SLOT_BYTES_MAX;
    for (int step = 0; step < BISECTIONS; step++) {
      double slotBytes = Math.sqrt(fits * exceeds);
      double room = 0;
      for (int node : nodes) {
        room += Math.min(most[node], room(domains.capacity(node), slotBytes, kept[node]));
      }
      if (room >= slots) {
        fits = slotBytes;
      } else {
        exceeds = slotBytes;
      }
    }
    for (int node : nodes) {
      most[node] = Math.min(most[node], room(domains.capacity(node), fits, kept[node]));
    }
  }

  private static double room(Capacity capacity, double slotBytes, double kept) {
    return capacity.slotsNear(kept / Partitions.COUNT, slotBytes) * Partitions.COUNT;
  }

  double of(int node) {
    return shares[node];
  }

  /** The part of its capacity that the fullest node uses when this much is stored in all. */
  double fill(double rawBytes) {
    double slotBytes = rawBytes * Partitions.COUNT / Math.max(1, slots);
    return IntStream.range(0, shares.length)
        .mapToDouble(
            node -> slotBytes / domains.capacity(node).slotBytes(shares[node] / Partitions.COUNT))
        .max()
        .orElseThrow();
  }

  /** Whether all nodes are off their shares by no more than this part of the tolerance. */
  boolean areMetBy(Rows rows, double part) {
    for (int node = 0; node < shares.length; node++) {
      var tolerance = isFull(domains, node) ? TOLERANCE_WHEN_FULL : TOLERANCE;
      if (Math.abs(rows.total(node) - shares[node])
          > Math.max(1, part * tolerance * shares[node])) {
        return false;
      }
    }
    return true;
  }

  /**
   * Whole numbers of slots. A node that has the extra slot already keeps it, which saves a move.
   */
  int[] rounded(Limits limits, Rows now) {
    var quotas = DoubleStream.of(shares).mapToInt(share -> (int) (share + ROUNDING)).toArray();
    var sums = domains.sums(quotas);
    int left = slots - IntStream.of(quotas).sum();
    var order =
        IntStream.range(0, shares.length)
            .filter(node -> shares[node] > quotas[node] + ROUNDING)
            .boxed()
            .sorted(
                Comparator.comparing((Integer node) -> now.total(node) <= quotas[node])
                    .thenComparingDouble(node -> quotas[node] - shares[node]))
            .toList();
    for (int node : order) {
      int domain = domains.of(node);
      if (left > 0 && sums[domain] < limits.ofDomain(domain) * Partitions.COUNT) {
        quotas[node]++;
        sums[domain]++;
        left--;
      }
    }
    return quotas;
  }
}
