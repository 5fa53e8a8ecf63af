package coffer.kms.ring;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

/** An in-memory key ring. */
public final class MemoryKeyRing implements KeyRing {
  private RingContents rows = RingContents.EMPTY;
  private volatile long revision;
  private volatile long bytesMax = RingQuota.bytesOfHeap();
  private final AtomicReference<Runnable> beforeNextWrite = new AtomicReference<>(() -> {});
  private boolean complete = true;
  private Optional<RuntimeException> failure = Optional.empty();

  /** Simulates a node that has just started. */
  public synchronized void complete(boolean now) {
    complete = now;
  }

  @Override
  public synchronized boolean complete() {
    return complete;
  }

  /** Runs once before the next write, to simulate a concurrent write by another node. */
  public void beforeNextWrite(Runnable other) {
    beforeNextWrite.set(other);
  }

  /** Makes that write now, unless it has been made. */
  public void catchUp() {
    beforeNextWrite.getAndSet(() -> {}).run();
  }

  /** Simulates a node with this much memory for the rows of all accounts. */
  public void bytesMax(long bytes) {
    bytesMax = bytes;
  }

  @Override
  public long bytesMax() {
    return bytesMax;
  }

  /** Simulates the loss of the quorum. */
  public synchronized void failWrites(RuntimeException with) {
    failure = Optional.of(with);
  }

  @Override
  public long revision() {
    return revision;
  }

  @Override
  public synchronized RingContents contents() {
    return rows;
  }

  @Override
  public CompletionStage<Boolean> write(List<Write> writes) {
    catchUp();
    return apply(writes);
  }

  private synchronized CompletionStage<Boolean> apply(List<Write> writes) {
    if (failure.isPresent()) {
      return CompletableFuture.failedFuture(failure.get());
    }
    for (var write : writes) {
      var now = rows.read(write.id()).orElse(null);
      if ((now == null ? 0 : now.version()) != write.expectedVersion()) {
        return CompletableFuture.completedFuture(false);
      }
    }
    revision++;
    for (var write : writes) {
      var value = write.value();
      if (value == null) {
        rows = rows.without(write.id());
      } else {
        rows = rows.with(new Row(write.id(), write.expectedVersion() + 1, value));
      }
    }
    return CompletableFuture.completedFuture(true);
  }
}
