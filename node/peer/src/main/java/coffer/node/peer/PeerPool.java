package coffer.node.peer;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The pool of connections to one node for one kind of {@link PeerTraffic}, with a limited number of
 * handshakes and waiting callers. Safe for use by several threads.
 */
final class PeerPool {
  /** Shorter than the server's limit for idle connections. */
  private static final long IDLE_SECONDS_MAX = 20;

  /** Limits how long a connection can outlive its certificates. */
  private static final long AGE_SECONDS_MAX = 600;

  /**
   * BoringSSL never updates the keys of a connection, and RFC 8446, 5.5 allows one key of AES-GCM
   * about 360 GiB. The rest is room for the exchange that passes this limit.
   */
  private static final long BYTES_MAX = 128L << 30;

  private final PeerTraffic traffic;
  private final PeerNetwork network;
  private final ConcurrentLinkedDeque<PeerConnection> idle = new ConcurrentLinkedDeque<>();
  private final Semaphore places;
  private final AtomicInteger waiting = new AtomicInteger();
  private volatile boolean retired;

  // Guarded by this.
  private int handshakes;
  private long unreached;

  PeerPool(PeerTraffic traffic, PeerNetwork network) {
    this.network = network;
    this.traffic = traffic;
    places = new Semaphore(traffic.connectionsMax());
  }

  /** Reserves a place for an exchange, to be returned by {@link #leave}. */
  void enter(long nanos) throws InterruptedException {
    if (places.tryAcquire()) {
      return;
    }
    if (waiting.incrementAndGet() > traffic.waitingMax()) {
      waiting.decrementAndGet();
      throw new PeerException.Unreached("too many calls are waiting for the node");
    }
    try {
      if (!places.tryAcquire(nanos, TimeUnit.NANOSECONDS)) {
        throw new PeerException.Unreached("timed out waiting for a connection to the node");
      }
    } finally {
      waiting.decrementAndGet();
    }
  }

  void leave() {
    places.release();
  }

  /**
   * Takes an idle connection, or creates an unconnected one, after whose handshake the caller must
   * call {@link #handshakeEnded}. Waits while too many handshakes are running.
   *
   * @param deadline by {@link System#nanoTime}
   * @throws SocketTimeoutException at the deadline, or when another caller cannot reach the machine
   */
  Taken take(long deadline) throws IOException, InterruptedException {
    do {
      for (var found = idle.pollFirst(); found != null; found = idle.pollFirst()) {
        if (usable(found)) {
          return new Taken(found, true);
        }
        found.abort();
      }
    } while (!beginHandshake(deadline));
    try {
      return new Taken(network.unconnected(), false);
    } catch (IOException noSocket) {
      handshakeEnded(false);
      throw noSocket;
    }
  }

  record Taken(PeerConnection connection, boolean connected) {}

  /** False if a connection has become idle instead. */
  private synchronized boolean beginHandshake(long deadline)
      throws SocketTimeoutException, InterruptedException {
    long unreachedBefore = unreached;
    while (idle.isEmpty() && handshakes >= traffic.handshakesMax()) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        throw new SocketTimeoutException("timed out waiting for a connection to the node");
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
      if (unreached != unreachedBefore) {
        throw new SocketTimeoutException("the node accepts no connection in time");
      }
    }
    if (!idle.isEmpty()) {
      return false;
    }
    handshakes++;
    return true;
  }

  /**
   * @param timedOut whether the machine has not accepted the connection in time, which the waiting
   *     callers then need not find out one after the other
   */
  synchronized void handshakeEnded(boolean timedOut) {
    handshakes--;
    if (timedOut) {
      unreached++;
    }
    notifyAll();
  }

  /** Number of connections that are being made. */
  synchronized int handshakes() {
    return handshakes;
  }

  void giveBack(PeerConnection connection) {
    connection.idle();
    idle.addFirst(connection);
    synchronized (this) {
      notifyAll();
    }
    if (retired) {
      closeIdle();
    }
  }

  /**
   * Closes idle connections, and others as soon as they are returned; for a pool that is no longer
   * used.
   */
  void retire() {
    retired = true;
    closeIdle();
  }

  private static boolean usable(PeerConnection connection) {
    return connection.usable(IDLE_SECONDS_MAX, AGE_SECONDS_MAX, BYTES_MAX);
  }

  /** Closes connections that were idle for too long. */
  void sweep() {
    for (var connection : idle) {
      if (!connection.fresh(IDLE_SECONDS_MAX) && idle.remove(connection)) {
        connection.abort();
      }
    }
  }

  /** Whether an exchange waits for a place. */
  boolean isContended() {
    return waiting.get() > 0;
  }

  /** Whether an exchange is in progress. */
  boolean busy() {
    return places.availablePermits() < traffic.connectionsMax();
  }

  void closeIdle() {
    for (var found = idle.pollFirst(); found != null; found = idle.pollFirst()) {
      found.abort();
    }
  }
}
