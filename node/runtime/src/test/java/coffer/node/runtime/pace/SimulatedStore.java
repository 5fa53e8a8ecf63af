package coffer.node.runtime.pace;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleUnaryOperator;

/**
 * A node that repairs without a pause, and another whose clients suffer from it. Time passes only
 * while the throttle waits.
 */
final class SimulatedStore {
  static final long MIB = 1 << 20;
  private static final long TICK_NS = 10_000_000;

  final Pacing serving = node(Pacing.Peers.NONE);

  /** What the repairing node hears of the other. */
  Pacing.Peers peers = () -> CompletableFuture.completedStage(Map.of("b", serving.report()));

  final Pacing repairing = node(() -> peers.reports());

  /** Requests in each hundredth of a second. */
  int requests;

  /** The clients' median latency in ms, by the repair's rate in MiB/s. */
  DoubleUnaryOperator latency = rate -> 1;

  private final Random random = new Random(1);
  private final List<Double> latencies = new ArrayList<>();
  private long nanos = 5_000_000_000L;
  private long ticked = nanos;
  private double rate;
  private long bytes;
  private long bytesBeforeTick;

  /** What happened in some seconds. */
  record Run(double mibPerSecond, double p99) {}

  private Pacing node(Pacing.Peers others) {
    var time = new Pacing.Time(() -> nanos, () -> Instant.EPOCH.plusNanos(nanos), this::pass);
    return new Pacing(PaceLimits.USUAL, () -> 0, others, time);
  }

  void pass(long span) {
    for (nanos += span; ticked + TICK_NS <= nanos; ticked += TICK_NS) {
      rate += ((bytes - bytesBeforeTick) * 100.0 / MIB - rate) / 10;
      bytesBeforeTick = bytes;
      for (int i = 0; i < requests; i++) {
        double millis = latency.applyAsDouble(rate) * Math.exp(random.nextGaussian() / 2);
        latencies.add(millis);
        serving.clients().read((long) (millis * 1e6));
      }
    }
  }

  Run run(int seconds) throws InterruptedException {
    return run(Work.REPAIR, seconds, MIB / 4);
  }

  Run run(Work work, int seconds, long stepBytes) throws InterruptedException {
    latencies.clear();
    long before = bytes;
    for (long end = nanos + seconds * 1_000_000_000L; nanos < end; bytes += stepBytes) {
      repairing.throttle(work).take(stepBytes);
    }
    var p99 = latencies.stream().sorted().skip(latencies.size() * 99L / 100).findFirst();
    return new Run((double) (bytes - before) / MIB / seconds, p99.orElse(0.0));
  }
}
