package coffer.admin;

import coffer.stage.Timeouts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * An answer on its way from the thread of its handler to a transport. The handler waits while the
 * client is behind. It is never interrupted, which would close the files that it shares with
 * others: it learns that the client has left when it sends or asks.
 */
public final class AdminAnswer implements AdminReader {
  private static final int VALUES_AHEAD_MAX = 64;
  private static final Duration IDLE_AFTER = Duration.ofSeconds(1);

  /** A transport that asks for nothing for so long has lost its client, or has one that hangs. */
  private static final Duration UNREAD_MAX = Duration.ofSeconds(60);

  private final boolean stream;

  // Guarded by this.
  private final ArrayDeque<AdminPart> ahead = new ArrayDeque<>();
  private @Nullable CompletableFuture<AdminPart> waiting;
  private @Nullable AdminPart last;
  private long askedNanos = System.nanoTime();

  AdminAnswer(boolean stream) {
    this.stream = stream;
  }

  /** An answer that consists of an error. */
  public static AdminAnswer of(AdminException refusal) {
    var answer = new AdminAnswer(false);
    answer.end(new AdminPart.Failed(refusal.body()));
    return answer;
  }

  /** Whether it has any number of values; otherwise it has one, or fails. */
  public boolean isStream() {
    return stream;
  }

  /** Asks for the next part, once the one before has arrived. Does not block. */
  public synchronized CompletionStage<AdminPart> next() {
    askedNanos = System.nanoTime();
    var part = ahead.isEmpty() ? last : ahead.remove();
    if (part != null) {
      notifyAll();
      return CompletableFuture.completedFuture(part);
    }
    var asked = new CompletableFuture<AdminPart>();
    waiting = asked;
    Timeouts.SHARED.unless(asked, IDLE_AFTER.toNanos(), () -> idle(asked));
    return asked;
  }

  @SuppressWarnings("ReferenceEquality") // this very request for a part
  private void idle(CompletableFuture<AdminPart> asked) {
    synchronized (this) {
      if (asked != waiting) {
        return;
      }
      waiting = null;
    }
    asked.complete(new AdminPart.Idle());
  }

  @Override
  public AdminPart read() {
    return next().toCompletableFuture().join();
  }

  /** Waits for room. Returns false if the answer is over. */
  boolean send(byte[] json) {
    var value = new AdminPart.Value(json);
    CompletableFuture<AdminPart> asked;
    synchronized (this) {
      while (isOpen() && ahead.size() == VALUES_AHEAD_MAX) {
        pause();
      }
      if (!isOpen()) {
        return false;
      }
      asked = waiting;
      waiting = null;
      if (asked == null) {
        ahead.add(value);
        return true;
      }
    }
    asked.complete(value);
    return true;
  }

  synchronized boolean isOpen() {
    if (last == null && waiting == null && System.nanoTime() - askedNanos > UNREAD_MAX.toNanos()) {
      last =
          new AdminPart.Failed(AdminException.unavailable("the client has stopped reading").body());
    }
    return last == null;
  }

  synchronized void awaitEnd() {
    while (isOpen()) {
      pause();
    }
  }

  @SuppressWarnings("WaitNotInLoop") // its callers have the loops
  private synchronized void pause() {
    try {
      wait(IDLE_AFTER.toMillis());
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      close();
    }
  }

  /** Only the first end counts. Values that wait are still delivered. */
  void end(AdminPart end) {
    CompletableFuture<AdminPart> asked;
    synchronized (this) {
      if (last != null) {
        return;
      }
      last = end;
      asked = waiting;
      waiting = null;
      notifyAll();
    }
    if (asked != null) {
      asked.complete(end);
    }
  }

  @Override
  public void close() {
    end(new AdminPart.Failed(AdminException.unavailable("the client has left").body()));
  }
}
