package coffer.http.server.load;

import coffer.store.HeapShare;
import java.util.List;

/**
 * The lanes of a node. Sizes have lanes of their own, so that a small request never waits behind a
 * large one; and so have small reads, whose speed would hide the latency of writes.
 */
record Lanes(Lane reads, Lane writes, Lane medium, Lane large) {
  /** One segment, which needs no stream. */
  static final int SMALL_BYTES_MAX = 64 << 10;

  private static final int MEDIUM_BYTES_MAX = 1 << 20;
  private static final int SMALL_FLOOR = 32;
  private static final int MEDIUM_FLOOR = 8;
  private static final int LARGE_FLOOR = 4;

  /** Transfers leave some memory and some connections to small requests. */
  static Lanes of(LoadControl.Resources node, Lane.Scheduler scheduler, Lane.Pressure pressure) {
    long memory = HeapShare.TRANSFERS.of(node.heapBytes());
    int connections = node.connections();
    int cores = node.cores();
    var lanes =
        List.of(
                new Lane.Limits("read", Math.max(SMALL_FLOOR, cores), 0, connections),
                new Lane.Limits("write", Math.max(SMALL_FLOOR, cores), 0, connections),
                new Lane.Limits(
                    "medium", Math.max(MEDIUM_FLOOR, cores), memory * 3 / 16, connections / 3),
                new Lane.Limits(
                    "large", Math.max(LARGE_FLOOR, cores), memory * 3 / 4, connections / 2))
            .stream()
            .map(limits -> new Lane(limits, scheduler, pressure))
            .toList();
    return new Lanes(lanes.get(0), lanes.get(1), lanes.get(2), lanes.get(3));
  }

  /** The lane of a transfer of more than {@link #SMALL_BYTES_MAX}. */
  Lane forTransfer(long length) {
    return length <= MEDIUM_BYTES_MAX ? medium : large;
  }

  List<Lane> all() {
    return List.of(reads, writes, medium, large);
  }
}
