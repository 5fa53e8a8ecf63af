package coffer.bench.work;

/**
 * The schedule of operations, whose latencies count from the scheduled times.
 *
 * <p>With a given rate, operations are due at fixed times whether or not the previous one has
 * completed, since users do not wait while a server stalls. If an operation is sent late because
 * the previous one was slow, its latency counts from the scheduled time; otherwise a stall would
 * count as a single latency although it delays many operations (coordinated omission). If it is
 * sent late only because the client overslept, its latency counts from the time it was sent.
 *
 * @param startNanos start of the turn
 * @param perSecond rate of all connections together; 0 for no schedule
 */
record Schedule(long startNanos, double perSecond, int connection, int connections) {

  boolean open() {
    return perSecond > 0;
  }

  /** Returns the time at which the connection's nth operation is due, from 0. */
  long dueNanos(long n) {
    return startNanos + Math.round((n * connections + connection) * 1e9 / perSecond);
  }

  /**
   * @param idleSinceNanos time at which the previous operation completed
   * @param sentNanos time at which this operation was sent
   */
  long latencyStartNanos(long n, long idleSinceNanos, long sentNanos) {
    return open() && idleSinceNanos > dueNanos(n) ? dueNanos(n) : sentNanos;
  }
}
