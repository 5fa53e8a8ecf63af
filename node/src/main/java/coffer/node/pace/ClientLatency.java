package coffer.node.pace;

import java.util.concurrent.atomic.AtomicLongArray;

/** The latencies of this node's clients. Recording one costs a single atomic addition. */
public final class ClientLatency {
  private final AtomicLongArray counts = new AtomicLongArray(Latencies.CELLS);

  ClientLatency() {}

  /** Records the time until the answer to a read of an object began. */
  public void read(long nanos) {
    record(Latencies.READ, nanos);
  }

  /** Records an upload of so many bytes. */
  public void upload(long bytes, long nanos) {
    record(Latencies.upload(bytes), nanos);
  }

  /** Records any other request. */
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
