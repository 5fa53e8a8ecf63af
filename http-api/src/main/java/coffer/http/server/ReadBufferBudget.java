package coffer.http.server;

import coffer.store.HeapShare;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * The heap budget for data that connections have read but that the application has not requested
 * yet. A connection whose client does not read its responses, or whose request is waiting, retains
 * its last read; thousands of them would fill the heap. If the budget is exceeded, the connections
 * that have held their data longest are closed. Thread-safe.
 */
final class ReadBufferBudget {
  private final long bytesMax;
  private final LinkedHashMap<Holder, Integer> held = new LinkedHashMap<>();

  /** Written under the lock. */
  private volatile long bytes;

  /** A connection. */
  interface Holder {
    /**
     * Closes the connection. Called from any thread, at most once after each {@link
     * ReadBufferBudget#hold}.
     */
    void abort();
  }

  /**
   * @param bytesMax maximum total, without the data of connections that are being closed
   */
  ReadBufferBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Creates the budget of this process. */
  static ReadBufferBudget ofHeap() {
    return new ReadBufferBudget(HeapShare.ofConnections(Runtime.getRuntime().maxMemory()));
  }

  /** Sets the amount held by a connection, counted as held from now on. */
  void hold(Holder holder, int length) {
    List<Holder> cut = List.of();
    synchronized (this) {
      forget(holder);
      held.putLast(holder, length);
      bytes += length;
      if (bytes > bytesMax) {
        cut = longest();
      }
    }
    cut.forEach(Holder::abort);
  }

  private List<Holder> longest() {
    var cut = new ArrayList<Holder>();
    while (bytes > bytesMax) {
      var eldest = held.firstEntry().getKey();
      forget(eldest);
      cut.add(eldest);
    }
    return cut;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // all callers hold the lock
  private void forget(Holder holder) {
    var length = held.remove(holder);
    if (length != null) {
      bytes -= length;
    }
  }

  /**
   * Whether at least half of the budget would remain after adding this amount. Used for optional
   * buffering, which only improves speed.
   */
  boolean hasAmpleSpace(long length) {
    return bytes + length <= bytesMax / 2;
  }

  /** Releases the data held by a connection. */
  synchronized void release(Holder holder) {
    forget(holder);
  }

  /** The total amount currently held. */
  long bytes() {
    return bytes;
  }
}
