package coffer.node.start;

import coffer.kms.rootkey.OutsideSeal;
import coffer.kms.rootkey.RootKeys;
import coffer.node.folder.mirror.Mirrors;
import coffer.worker.Worker;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * The periodic check of the seal of a running node's root key, without which the node runs on but
 * does not start again. It lets the seal replace its file, in the mirrors too.
 */
@NullMarked
final class SealWatch implements AutoCloseable {
  private static final Duration INTERVAL =
      Duration.ofMillis(Long.getLong("coffer.seal.check.ms", 60_000));

  private final OutsideSeal seal;
  private final NodeRun run;
  private final Worker worker;

  @GuardedBy("this")
  private boolean closed;

  /**
   * @param mirrors empty for a node without any
   */
  SealWatch(OutsideSeal seal, OpenedFolder opened, Optional<Mirrors> mirrors) {
    this.seal = seal;
    run = opened.run();
    Consumer<Runnable> writer =
        write ->
            mirrors.ifPresentOrElse(
                all -> all.changeSecrets(List.of(RootKeys.WRAPPED_FILE), () -> whileOpen(write)),
                () -> whileOpen(write));
    seal.watch(opened.data().path(), Optional.of(writer).filter(_ -> !opened.isReadOnly()));
    worker = run.workers().every(INTERVAL, "check of the root key's seal", seal::check);
  }

  /** A slow call may return when the node has given up the lock of its folder. */
  private synchronized void whileOpen(Runnable write) {
    if (closed) {
      throw new IllegalStateException("the node has stopped");
    }
    write.run();
  }

  /** Looks once more, since the outside key may have been rotated after the last check. */
  @Override
  public void close() {
    worker.stop();
    // A node that restarts itself keeps its key, and has no time to look.
    if (!run.isRestarting()) {
      seal.renew();
    }
    synchronized (this) {
      closed = true;
    }
    worker.close();
  }
}
