package coffer.node.folder.part;

import coffer.kms.stage.Reason;
import coffer.node.runtime.dispatch.RepeatedTask;
import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The task that advances the records of a running node's parts: at its start, every few seconds
 * while its logs grow, and at its stop. A copy of a part is recognized as older from then on. A
 * failure stops nothing, since a node with a full disk must still serve reads.
 */
public final class PartRounds implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PartRounds.class);
  private static final long PAUSE_S = 2;

  private final StoreParts parts;
  private final LongSupplier progress;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("coffer-parts").daemon().factory());
  private long recorded = -1;
  private boolean failing;
  private boolean closed;

  private PartRounds(StoreParts parts, LongSupplier progress) {
    this.parts = parts;
    this.progress = progress;
  }

  /**
   * Advances the records once before it returns.
   *
   * @param progress a number from 0 that changes with each applied entry
   */
  public static PartRounds start(StoreParts parts, LongSupplier progress) {
    var rounds = new PartRounds(parts, progress);
    rounds.advanceIfDue();
    rounds.thread.scheduleWithFixedDelay(
        new RepeatedTask("updating the records of the parts", rounds::advanceIfDue),
        PAUSE_S,
        PAUSE_S,
        TimeUnit.SECONDS);
    return rounds;
  }

  synchronized void advanceIfDue() {
    long now = progress.getAsLong();
    if (closed || now == recorded) {
      return;
    }
    try {
      parts.advance();
      recorded = now;
      failing = false;
    } catch (IOException failed) {
      if (!failing) {
        LOG.warn("cannot update the records of the data folder's parts: {}", Reason.of(failed));
      }
      failing = true;
    }
  }

  @Override
  public synchronized void close() {
    thread.shutdown();
    advanceIfDue();
    closed = true;
  }
}
