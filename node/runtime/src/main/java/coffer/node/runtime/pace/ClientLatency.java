package coffer.node.runtime.pace;

import coffer.metrics.LatencyListener;
import java.util.concurrent.atomic.AtomicLongArray;

/** The latencies of this node's clients. Recording one costs a single atomic addition. */
final class ClientLatency implements LatencyListener {
  private final AtomicLongArray counts = new AtomicLongArray(Latencies.CELLS);

  @Override
  public void read(long nanos) {
    record(Latencies.READ, nanos);
  }

  @Override
  public void upload(long bytes, long nanos) {
    record(Latencies.upload(bytes), nanos);
  }

  @Override
  public void other(long nanos) {
    record(Latencies.OTHER, nanos);
  }

  private void record(int kind, long nanos) {
    counts.incrementAndGet(Latencies.cell(kind, nanos));
  }

  Latencies total() {
    return Latencies.of(counts::get);
  }
}
