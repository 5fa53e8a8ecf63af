package coffer.bench.wire;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A watchdog that closes connections if the server sends nothing for too long, since reads of a
 * channel have no timeout.
 */
final class ReadTimeouts {
  /** Two minutes, longer than any response takes. */
  static final ReadTimeouts DEFAULT = new ReadTimeouts(Duration.ofMinutes(2));

  private static final int CHECKS = 20;

  private final Duration limit;
  private final Set<TcpTransport> watched = ConcurrentHashMap.newKeySet();

  ReadTimeouts(Duration limit) {
    this.limit = limit;
    Thread.ofPlatform().daemon().name("read-timeouts").start(this::check);
  }

  Duration limit() {
    return limit;
  }

  void watch(TcpTransport wire) {
    watched.add(wire);
  }

  void forget(TcpTransport wire) {
    watched.remove(wire);
  }

  private void check() {
    try {
      while (true) {
        Thread.sleep(limit.dividedBy(CHECKS));
        for (var wire : watched) {
          if (wire.silentFor(limit.toNanos())) {
            cut(wire);
          }
        }
      }
    } catch (InterruptedException unexpected) {
      throw new IllegalStateException(unexpected);
    }
  }

  private void cut(TcpTransport wire) {
    try {
      wire.close();
    } catch (IOException failed) {
      // The connection is no longer watched, and the others still are.
    }
  }
}
