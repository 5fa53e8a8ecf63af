package coffer.node.runtime.pace;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A sentence about the progress at intervals, so that short work prints none. */
public final class Heartbeat {
  private static final Duration USUAL_INTERVAL = Duration.ofSeconds(10);

  private final Consumer<String> progress;
  private final long intervalNanos;
  private final LongSupplier nanoTime;
  private long lastAt;

  public Heartbeat(Consumer<String> progress) {
    this(progress, USUAL_INTERVAL, System::nanoTime);
  }

  public Heartbeat(Consumer<String> progress, Duration interval, LongSupplier nanoTime) {
    intervalNanos = interval.toNanos();
    this.progress = progress;
    this.nanoTime = nanoTime;
    lastAt = nanoTime.getAsLong();
  }

  /** Passes the sentence on if one is due. */
  public void offer(Supplier<String> sentence) {
    long now = nanoTime.getAsLong();
    if (now - lastAt >= intervalNanos) {
      lastAt = now;
      progress.accept(sentence.get());
    }
  }
}
