package coffer.node.folder.part;

import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The task that advances the records of a running node's parts: at its start, every few seconds
 * while its logs grow, and at its stop. A copy of a part is recognized as older from then on. A
 * failure stops nothing, since a node with a full disk must still serve reads.
 */
public final class PartRounds implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private final StoreParts parts;
  private final LongSupplier progress;
  private final Worker worker;
  private long recorded = -1;
  private boolean closed;

  private PartRounds(StoreParts parts, LongSupplier progress, Workers workers) {
    this.parts = parts;
    this.progress = progress;
    worker = workers.every(PAUSE, "updating the records of the parts", this::advanceIfDue);
  }

  /**
   * Advances the records once before it returns.
   *
   * @param progress a number from 0 that changes with each applied entry
   */
  public static PartRounds start(StoreParts parts, LongSupplier progress, Workers workers) {
    var rounds = new PartRounds(parts, progress, workers);
    rounds.worker.runNow(Worker.IDLE);
    return rounds;
  }

  synchronized void advanceIfDue() throws IOException {
    long now = progress.getAsLong();
    if (!closed && now != recorded) {
      parts.advance();
      recorded = now;
    }
  }

  @Override
  public synchronized void close() throws IOException {
    worker.stop();
    try {
      advanceIfDue();
    } finally {
      closed = true;
    }
  }
}
