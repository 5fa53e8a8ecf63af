package coffer.node.backup;

import coffer.node.backup.service.GarbageHold;
import coffer.node.backup.service.NodeCall;
import coffer.worker.Workers;
import java.io.IOException;
import java.time.Duration;

/** The cluster's garbage, kept while a command runs; see {@link GarbageHold}. */
public final class HeldGarbage implements AutoCloseable {
  private static final Duration RENEWAL = Duration.ofSeconds(30);

  private final NodeConnection node;
  private final String job;
  private final Workers renewing = new Workers();
  private volatile long renewed = System.nanoTime();

  /** Whether the hold has ended at some time, as while the machine slept. */
  private volatile boolean lapsed;

  private HeldGarbage(NodeConnection node, String job) {
    this.node = node;
    this.job = job;
  }

  /**
   * @param near a connection to the node; renewals take another
   */
  public static HeldGarbage hold(NodeConnection near, String job) throws IOException {
    var held = new HeldGarbage(near.again(), job);
    try {
      held.renew();
    } catch (IOException refused) {
      held.close();
      throw refused;
    }
    // After a failure the next renewal is soon enough; requireHeld tells when none was.
    held.renewing.every(RENEWAL, "renewing the hold", held::renew).quietly();
    return held;
  }

  private void renew() throws IOException {
    long now = System.nanoTime();
    node.call(new NodeCall.Hold(job, false));
    lapsed |= isOverdue();
    renewed = now;
  }

  private boolean isOverdue() {
    return System.nanoTime() - renewed > GarbageHold.LASTS.toNanos();
  }

  /** Checks that no garbage can have been deleted since the hold began. */
  public void requireHeld() throws IOException {
    if (isOverdue() || lapsed) {
      throw new IOException("the node was unreachable for too long: run the command again");
    }
  }

  @Override
  public void close() throws IOException {
    renewing.interrupt();
    try {
      node.call(new NodeCall.Release(job, false));
    } catch (IOException gone) {
      // The hold ends by itself.
    } finally {
      node.close();
    }
  }
}
