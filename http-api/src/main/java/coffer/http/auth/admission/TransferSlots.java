package coffer.http.auth.admission;

import coffer.stage.Timeouts;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The transfers that a holder of a limit has under way, except those that mostly wait for their
 * clients. A paced body keeps its buffers for longer, so that without a bound it would take the
 * node's memory for transfers from everybody else. Thread-safe.
 */
final class TransferSlots {
  /** Each waits on a connection of its own, which bounds their number. */
  private final SequencedSet<Turn> waiting = new LinkedHashSet<>();

  private final Duration waitMax;
  private int slots;
  private int taken;

  private record Turn(CompletableFuture<Boolean> given) {}

  TransferSlots(Duration waitMax) {
    this.waitMax = waitMax;
  }

  synchronized void resize(int now) {
    slots = now;
    grant();
  }

  /** Completes with true for a slot, which must be released, or with false after too long. */
  synchronized CompletionStage<Boolean> take() {
    if (taken < slots) {
      taken++;
      return CompletableFuture.completedFuture(true);
    }
    var turn = new Turn(new CompletableFuture<>());
    waiting.add(turn);
    Timeouts.SHARED.unless(turn.given(), waitMax.toNanos(), () -> expire(turn));
    return turn.given();
  }

  /**
   * Takes a slot for a transfer that has begun, and so cannot be refused. It must be released.
   * Returns false if none was free: new transfers then wait until the excess has gone too.
   */
  synchronized boolean takeAtOnce() {
    taken++;
    return taken <= slots;
  }

  synchronized void release() {
    taken--;
    grant();
  }

  /** In another thread, so that the next transfer does not run under this lock. */
  private void grant() {
    while (taken < slots && !waiting.isEmpty()) {
      taken++;
      waiting.removeFirst().given().completeAsync(() -> true);
    }
  }

  private synchronized void expire(Turn turn) {
    if (waiting.remove(turn)) {
      turn.given().completeAsync(() -> false);
    }
  }
}
