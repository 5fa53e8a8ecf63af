package coffer.http.server;

import coffer.store.HeapShare;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.LongSupplier;

/**
 * The heap budget for long responses that are in memory until their clients have read them. A
 * listing or the result of DeleteObjects can have megabytes, so a few clients that do not read
 * would fill the heap. If a further one does not fit, the connections whose clients have had some
 * time are closed, the oldest first. If that is not enough, it is refused. Thread-safe.
 */
final class LongAnswers {
  /** Shorter responses are not counted, since the number of connections limits their total. */
  static final int BYTES_MIN = 128 * 1024;

  private static final Duration GRACE = Duration.ofSeconds(5);

  /** A response that is being sent. */
  final class Held {
    private final int length;
    private final Runnable abort;
    private final long since = nanoTime.getAsLong();

    private Held(int length, Runnable abort) {
      this.length = length;
      this.abort = abort;
    }

    /** The response has been sent, or never will be. */
    void release() {
      forget(this);
    }
  }

  private final long bytesMax;
  private final LongSupplier nanoTime;

  @GuardedBy("this")
  private final SequencedSet<Held> held = new LinkedHashSet<>();

  @GuardedBy("this")
  private long bytes;

  LongAnswers(long bytesMax, LongSupplier nanoTime) {
    this.bytesMax = bytesMax;
    this.nanoTime = nanoTime;
  }

  static LongAnswers ofHeap() {
    return new LongAnswers(
        HeapShare.ofStalledResponses(Runtime.getRuntime().maxMemory()), System::nanoTime);
  }

  /**
   * Counts a response; empty if there is no room. One alone may be longer than the budget.
   *
   * @param abort closes its connection
   */
  Optional<Held> hold(int length, Runnable abort) {
    var answer = new Held(length, abort);
    var cut = new ArrayList<Held>();
    boolean fits;
    synchronized (this) {
      while (!hasRoom(length) && answer.since - held.getFirst().since > GRACE.toNanos()) {
        cut.add(held.getFirst());
        forget(cut.getLast());
      }
      fits = hasRoom(length);
      if (fits) {
        held.add(answer);
        bytes += length;
      }
    }
    cut.forEach(stalled -> stalled.abort.run());
    return fits ? Optional.of(answer) : Optional.empty();
  }

  private synchronized boolean hasRoom(int length) {
    return held.isEmpty() || bytes + length <= bytesMax;
  }

  private synchronized void forget(Held answer) {
    if (held.remove(answer)) {
      bytes -= answer.length;
    }
  }
}
