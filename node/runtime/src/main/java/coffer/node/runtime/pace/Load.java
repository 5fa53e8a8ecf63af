package coffer.node.runtime.pace;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * What clients and background work have done: on a node since its start, or on all nodes within a
 * window of time.
 *
 * @param trafficBytes received from clients and sent to them
 * @param hastySteps steps of background work that ran above its floor
 */
record Load(Latencies requests, long trafficBytes, long hastySteps) {
  static final Load NONE = new Load(Latencies.NONE, 0, 0);

  Load plus(Load other) {
    return new Load(
        requests.plus(other.requests),
        trafficBytes + other.trafficBytes,
        hastySteps + other.hastySteps);
  }

  Load since(Load earlier) {
    return new Load(
        requests.since(earlier.requests),
        Math.max(0, trafficBytes - earlier.trafficBytes),
        Math.max(0, hastySteps - earlier.hastySteps));
  }

  /** Traffic and steps in 8 bytes each, big-endian, then {@link Latencies#encoded}. */
  byte[] encoded() {
    var cells = requests.encoded();
    return ByteBuffer.allocate(2 * Long.BYTES + cells.length)
        .putLong(trafficBytes)
        .putLong(hastySteps)
        .put(cells)
        .array();
  }

  /** Empty if it is too short. */
  static Optional<Load> decode(byte[] encoded) {
    if (encoded.length < 2 * Long.BYTES) {
      return Optional.empty();
    }
    var bytes = ByteBuffer.wrap(encoded);
    long trafficBytes = bytes.getLong();
    long hastySteps = bytes.getLong();
    return Optional.of(new Load(Latencies.decode(bytes), trafficBytes, hastySteps));
  }
}
