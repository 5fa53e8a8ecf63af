package coffer.node.planner;

import coffer.node.peer.placement.Partitions;
import coffer.node.planner.Topology.Node;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The most slots of one partition that each node and each domain may have. */
final class Limits {
  private final int[] ofNode;
  private final int[] ofDomain;

  Limits(int[] ofNode, int[] ofDomain) {
    this.ofNode = ofNode;
    this.ofDomain = ofDomain;
  }

  /**
   * The limits that keep the promise and let the working drives take {@link Shape#placeable} slots.
   * The first spreads a partition most widely, so it survives most; later ones strand less space.
   */
  static List<Limits> choices(Domains domains, Shape shape) {
    int width = shape.placeable(domains);
    var drives = domains.each(Node::usableDrives);
    var choices = new ArrayList<Limits>();
    for (int most = domains.lowestLimit(drives, width); most <= shape.domainMax(); most++) {
      var ofDomain = new int[domains.size()];
      Arrays.fill(ofDomain, most);
      var lowest = lowestOfNodes(domains, drives, most, width);
      for (int slack = 0; slack < most; slack++) {
        var ofNode = new int[drives.length];
        for (int node = 0; node < drives.length; node++) {
          ofNode[node] = Math.min(lowest[node] + slack, Math.min(most, drives[node]));
        }
        choices.add(new Limits(ofNode, ofDomain));
      }
    }
    return choices;
  }

  /** Raises the limits of nodes in step, in each domain until it has enough or the width fits. */
  private static int[] lowestOfNodes(Domains domains, int[] drives, int domainLimit, int width) {
    var limits = new int[drives.length];
    while (domains.fit(limits, domainLimit) < width) {
      var sums = domains.sums(limits);
      for (int node = 0; node < drives.length; node++) {
        if (sums[domains.of(node)] < domainLimit && limits[node] < drives[node]) {
          limits[node]++;
        }
      }
    }
    return limits;
  }

  int ofNode(int node) {
    return ofNode[node];
  }

  int ofDomain(int domain) {
    return ofDomain[domain];
  }

  /** Whether a table with these peaks is within the limits, apart from nodes that get nothing. */
  boolean allow(Limits peaks) {
    return IntStream.range(0, ofNode.length)
            .allMatch(node -> ofNode[node] == 0 || peaks.ofNode[node] <= ofNode[node])
        && IntStream.range(0, ofDomain.length).allMatch(at -> peaks.ofDomain[at] <= ofDomain[at]);
  }

  /** Lowers these limits towards the lowest wherever the shares do not need them. */
  Limits snug(Domains domains, Shares shares, Limits lowest) {
    var nodes = new int[ofNode.length];
    var sums = new double[ofDomain.length];
    for (int node = 0; node < nodes.length; node++) {
      nodes[node] = snug(shares.of(node), lowest.ofNode[node], ofNode[node]);
      sums[domains.of(node)] += shares.of(node);
    }
    var zones = new int[ofDomain.length];
    Arrays.setAll(zones, at -> snug(sums[at], lowest.ofDomain[at], ofDomain[at]));
    return new Limits(nodes, zones);
  }

  private static int snug(double share, int lowest, int highest) {
    int needed = (int) Math.ceil(share * (1 + Shares.TOLERANCE) / Partitions.COUNT);
    return Math.min(highest, Math.max(lowest, needed));
  }
}
