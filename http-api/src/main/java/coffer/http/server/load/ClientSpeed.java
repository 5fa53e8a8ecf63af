package coffer.http.server.load;

/**
 * The judgement of whether a client keeps up with a rate. Only the time in which its transfer waits
 * for it counts, so a slow store makes no client slow. Pure, and not thread-safe.
 */
final class ClientSpeed {
  /** A slower client gains nothing from large buffers. In bytes per second. */
  static final long USEFUL_RATE = 1 << 20;

  /**
   * The rate that a client needs while buffers are scarce. The three dozen downloads that fit into
   * the default heap keep a small node busy at this rate, so slower ones would leave it idle.
   */
  static final long CONTENDED_RATE = 16 << 20;

  private static final double NANOS_PER_SECOND = 1e9;

  private long behindNanos;
  private long aheadBytes;

  /** Records that the transfer has waited for the client, and that bytes have moved then. */
  void record(long waitedNanos, long bytes, long rate) {
    double gained = bytes - waitedNanos / NANOS_PER_SECOND * rate;
    behindNanos = Math.max(0, behindNanos - Math.round(gained / rate * NANOS_PER_SECOND));
    aheadBytes = Math.max(0, aheadBytes + Math.round(gained));
  }

  /** How far the client has fallen behind the rate since it last kept up. */
  long behindNanos() {
    return behindNanos;
  }

  /** How far the client has got ahead of the rate since it last fell behind. */
  long aheadBytes() {
    return aheadBytes;
  }
}
