package coffer.node.backup.service;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The backups and restores that need blobs which nothing refers to any more, or nothing yet. Each
 * counts until it ends, or until it has not been renewed for {@link #LASTS}.
 */
public final class GarbageHold {
  /** Many times the pause between two renewals. */
  public static final Duration LASTS = Duration.ofMinutes(5);

  private final LongSupplier nanoTime;
  private final Map<String, Long> renewed = new ConcurrentHashMap<>();

  public GarbageHold() {
    this(System::nanoTime);
  }

  public GarbageHold(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  public void renew(String job) {
    renewed.put(job, nanoTime.getAsLong());
  }

  public void end(String job) {
    renewed.remove(job);
  }

  public boolean has(String job) {
    var since = renewed.get(job);
    return since != null && nanoTime.getAsLong() - since < LASTS.toNanos();
  }

  /** Whether garbage must stay. */
  public boolean inForce() {
    renewed.keySet().removeIf(job -> !has(job));
    return !renewed.isEmpty();
  }
}
