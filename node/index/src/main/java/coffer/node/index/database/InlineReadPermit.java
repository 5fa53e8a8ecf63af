package coffer.node.index.database;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * A permit for one blocking disk read at a time among the threads that should not block. Unless the
 * disk is slow, handing a read over to another thread takes longer than the read itself.
 */
final class InlineReadPermit {
  private final AtomicBoolean taken = new AtomicBoolean();

  /** Runs the read if the permit is free; empty otherwise. */
  <R> Optional<R> ifFree(Supplier<R> read) {
    if (!taken.compareAndSet(false, true)) {
      return Optional.empty();
    }
    try {
      return Optional.of(read.get());
    } finally {
      taken.set(false);
    }
  }
}
