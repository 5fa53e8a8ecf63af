package coffer.node.cli;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The output of a node's log, which holds nobody up for long. Standard error may be a file on a
 * frozen disk, or a pipe that nobody reads, and every thread that logs would hang with it.
 *
 * <p>Another thread does the writing. Callers wait for it as long as it keeps up, so the last lines
 * before an exit are not lost. Once it hangs, lines are queued, and dropped when the queue is full.
 */
final class BoundedWaitOutput extends OutputStream {
  static final int QUEUED_MAX = 1024;

  private static final long WAIT_MS = 500;

  private final PrintStream target;
  private final AtomicLong dropped = new AtomicLong();
  private final ThreadPoolExecutor writer =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(QUEUED_MAX),
          Thread.ofPlatform().daemon().name("coffer-log").factory());

  // Guarded by this.
  private Future<?> lastWrite = CompletableFuture.completedFuture(null);

  BoundedWaitOutput(PrintStream target) {
    this.target = target;
  }

  static void wrapStandardError() {
    System.setErr(new PrintStream(new BoundedWaitOutput(System.err), false, System.err.charset()));
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    var line = Arrays.copyOfRange(bytes, offset, offset + length);
    boolean keepsUp = lastWrite.isDone();
    // An interrupted thread waits too, since its line may be the last before an exit.
    boolean interrupted = Thread.interrupted();
    try {
      lastWrite = writer.submit(() -> writeThrough(line));
      if (keepsUp) {
        lastWrite.get(WAIT_MS, TimeUnit.MILLISECONDS);
      }
    } catch (RejectedExecutionException | ExecutionException lost) {
      dropped.incrementAndGet();
    } catch (TimeoutException hanging) {
      // The line is written when the target answers again.
    } catch (InterruptedException stopping) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void writeThrough(byte[] line) {
    target.write(line, 0, line.length);
    if (dropped.get() > 0 && writer.getQueue().isEmpty()) {
      target.println("coffer: log lines lost while standard error hung: " + dropped.getAndSet(0));
    }
    target.flush();
  }
}
