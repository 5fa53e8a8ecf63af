package coffer.http.server.socket;

import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.pekko.util.ByteString;

/**
 * The notices that a socket has finished with an element, so that its arrays may be filled again.
 * Elements are known by their identity. One that a stage has replaced on its way, or that is not
 * sent whole, therefore causes no notice. Thread-safe.
 */
public final class SendReceipts {
  static final Runnable NONE = () -> {};

  /** More elements than are ever between a download and its socket. */
  private static final int AWAITED_MAX = 4;

  private record Awaited(ByteString element, Runnable receipt) {}

  private final Deque<Awaited> awaited = new ArrayDeque<>(0);

  /** Call before the element is emitted. The receipt must not block. */
  public synchronized void whenSent(ByteString element, Runnable receipt) {
    if (awaited.size() == AWAITED_MAX) {
      awaited.remove();
    }
    awaited.add(new Awaited(element, receipt));
  }

  /**
   * Returns what must run when this element has been sent. The elements that were announced before
   * it will not come any more, and are forgotten; so are all if it was not announced.
   */
  @SuppressWarnings("ReferenceEquality") // Equal bytes may be in another array.
  synchronized Runnable take(ByteString element) {
    for (var next = awaited.poll(); next != null; next = awaited.poll()) {
      if (next.element == element) {
        return next.receipt;
      }
    }
    return NONE;
  }

  /** Forgets all elements, and lets go of their arrays. */
  synchronized void clear() {
    awaited.clear();
  }
}
