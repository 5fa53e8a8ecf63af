package coffer.node.planner;

import java.util.Arrays;

/**
 * The room on a node's working drives. A drive takes at most one slot of a partition, however large
 * it is. Slots are those of the average partition, and {@code slotBytes} the bytes that one slot of
 * every partition holds in all.
 */
final class Capacity {
  /** A failed drive is taken to be at most this many times the size of its node's average. */
  private static final double FAILED_DRIVE_SIZE_MAX = 3;

  /** The smallest first. */
  private final double[] drives;

  private final double sum;
  private final double failedFactor;

  Capacity(Topology.Node node) {
    drives =
        node.driveBytes().stream()
            .mapToDouble(bytes -> Math.max(1.0, bytes.doubleValue()))
            .sorted()
            .toArray();
    sum = Arrays.stream(drives).sum();
    int failed = node.drives() - drives.length;
    failedFactor = 1 + FAILED_DRIVE_SIZE_MAX * failed / Math.max(1, drives.length);
  }

  /** The slots that there is room for. */
  double slots(double slotBytes) {
    double smaller = sum;
    int at = drives.length - 1;
    for (; at >= 0 && drives[at] > slotBytes; at--) {
      smaller -= drives[at];
    }
    return (drives.length - 1 - at) + (at < 0 ? 0 : smaller / slotBytes);
  }

  /** The wanted slots, but no fewer than fit and no more than would fit with the failed drives. */
  double slotsNear(double wanted, double slotBytes) {
    double slots = slots(slotBytes);
    return Math.max(slots, Math.min(wanted, slots * failedFactor));
  }

  /** The inverse of {@link #slots}; slots without a working drive take no room. */
  double slotBytes(double slots) {
    double slotBytes = Double.POSITIVE_INFINITY;
    double smaller = 0;
    for (int at = 0; at < drives.length; at++) {
      smaller += drives[at];
      double left = Math.min(slots, drives.length) - (drives.length - 1 - at);
      slotBytes = left > 1e-9 ? Math.min(slotBytes, smaller / left) : slotBytes;
    }
    return slotBytes;
  }
}
