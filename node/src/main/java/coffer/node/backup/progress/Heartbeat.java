package coffer.node.backup.progress;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A sentence about the progress every ten seconds, so that short work prints none. */
public final class Heartbeat {
  private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

  private final Consumer<String> progress;
  private final LongSupplier nanoTime;
  private long lastAt;

  public Heartbeat(Consumer<String> progress) {
    this(progress, System::nanoTime);
  }

  Heartbeat(Consumer<String> progress, LongSupplier nanoTime) {
    this.progress = progress;
    this.nanoTime = nanoTime;
    lastAt = nanoTime.getAsLong();
  }

  /** Passes the sentence on if one is due. */
  public void offer(Supplier<String> sentence) {
    long now = nanoTime.getAsLong();
    if (now - lastAt >= INTERVAL_NS) {
      lastAt = now;
      progress.accept(sentence.get());
    }
  }
}
