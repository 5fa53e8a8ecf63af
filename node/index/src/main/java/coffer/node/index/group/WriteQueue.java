package coffer.node.index.group;

import coffer.node.index.group.BatchDecision.Request;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The queue of requests to a group's actor. A busy actor polls it after each command, so that only
 * the first request of a burst has to wake it.
 */
final class WriteQueue {
  private final Queue<Request> arrived = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean polling = new AtomicBoolean();

  /** Adds a request; true when the caller has to wake the actor. */
  boolean add(Request request) {
    arrived.add(request);
    return !polling.get() && polling.compareAndSet(false, true);
  }

  /** Takes all requests; the caller will poll again. */
  void takeTo(ArrayDeque<Request> waiting) {
    for (var next = arrived.poll(); next != null; next = arrived.poll()) {
      waiting.add(next);
    }
  }

  /**
   * Takes all requests. If none is waiting then, the actor may rest, and the next request has to
   * wake it.
   *
   * @return whether any request is waiting
   */
  boolean takeOrRest(ArrayDeque<Request> waiting) {
    takeTo(waiting);
    if (waiting.isEmpty()) {
      polling.set(false);
      // Requests added just before that did not wake the actor.
      takeTo(waiting);
    }
    return !waiting.isEmpty();
  }
}
