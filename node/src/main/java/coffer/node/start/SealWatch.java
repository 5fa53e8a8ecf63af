package coffer.node.start;

import coffer.kms.rootkey.OutsideSeal;
import coffer.node.runtime.dispatch.RepeatedTask;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The regular question whether the key outside that seals the root key could open it again: without
 * it a node runs on, but does not start.
 */
final class SealWatch implements AutoCloseable {
  private static final long PAUSE_MS = Long.getLong("coffer.seal.check.ms", 60_000);

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("coffer-seal").daemon().factory());

  SealWatch(OutsideSeal seal) {
    thread.scheduleWithFixedDelay(
        new RepeatedTask("the check of the root key's seal", seal::check),
        PAUSE_MS,
        PAUSE_MS,
        TimeUnit.MILLISECONDS);
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
