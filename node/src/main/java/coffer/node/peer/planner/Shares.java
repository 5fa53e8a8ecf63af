package coffer.node.peer.planner;

import coffer.node.peer.placement.Partitions;
import coffer.node.peer.planner.Topology.State;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.IntUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The number of slots that each node should have: by capacity, as far as the limits allow. */
final class Shares {
  /** How far a node may be from its share before anything moves. */
  static final double TOLERANCE = 0.04;

  private static final double TOLERANCE_WHEN_FULL = 0.01;
  private static final double ROUNDING = 1e-6;

  private final Domains domains;
  private final int slots;
  private final double[] shares;

  private Shares(Domains domains, int slots, double[] shares) {
    this.domains = domains;
    this.slots = slots;
    this.shares = shares;
  }

  static Shares of(Domains domains, Limits limits, int width) {
    return of(domains, limits, width, _ -> Integer.MAX_VALUE);
  }

  /** The shares if no full node gets more slots than it has, unless nobody else can take them. */
  static Shares sparingFullNodes(Domains domains, Limits limits, int width, Rows now) {
    var sparing =
        of(
            domains,
            limits,
            width,
            node -> domains.node(node).state() == State.FULL ? now.total(node) : Integer.MAX_VALUE);
    return DoubleStream.of(sparing.shares).sum() + ROUNDING >= sparing.slots
        ? sparing
        : of(domains, limits, width);
  }

  private static Shares of(Domains domains, Limits limits, int width, IntUnaryOperator slotsMax) {
    var most = new double[domains.nodes()];
    Arrays.setAll(
        most, node -> Math.min(limits.ofNode(node) * Partitions.COUNT, slotsMax.applyAsInt(node)));
    var all = IntStream.range(0, most.length).toArray();
    for (int domain = 0; domain < domains.size(); domain++) {
      int current = domain;
      var nodes = IntStream.of(all).filter(node -> domains.of(node) == current).toArray();
      pour(domains, nodes, limits.ofDomain(domain) * Partitions.COUNT, most);
    }
    pour(domains, all, width * Partitions.COUNT, most);
    return new Shares(domains, width * Partitions.COUNT, most);
  }

  /**
   * Water-filling: divides slots among nodes by capacity.
   *
   * @param most the limit of each node, which is replaced by its part
   */
  private static void pour(Domains domains, int[] nodes, int slots, double[] most) {
    var order =
        IntStream.of(nodes)
            .boxed()
            .sorted(Comparator.comparingDouble(node -> most[node] / capacity(domains, node)))
            .toList();
    var capacityFrom = new double[nodes.length + 1];
    for (int at = nodes.length - 1; at >= 0; at--) {
      capacityFrom[at] = capacityFrom[at + 1] + capacity(domains, order.get(at));
    }
    double left = slots;
    for (int at = 0; at < nodes.length; at++) {
      int node = order.get(at);
      most[node] = Math.min(most[node], left * (capacity(domains, node) / capacityFrom[at]));
      left -= most[node];
    }
  }

  private static double capacity(Domains domains, int node) {
    return Math.max(1, domains.node(node).capacityBytes());
  }

  double of(int node) {
    return shares[node];
  }

  /** The part of its capacity that the fullest node uses when this much is stored in all. */
  double fill(double rawBytes) {
    return IntStream.range(0, shares.length)
        .mapToDouble(node -> rawBytes * shares[node] / Math.max(1, slots) / capacity(domains, node))
        .max()
        .orElseThrow();
  }

  /** Whether all nodes are close enough to their shares. */
  boolean areMetBy(Rows rows) {
    for (int node = 0; node < shares.length; node++) {
      var tolerance = domains.node(node).state() == State.FULL ? TOLERANCE_WHEN_FULL : TOLERANCE;
      if (Math.abs(rows.total(node) - shares[node]) > Math.max(1, tolerance * shares[node])) {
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
