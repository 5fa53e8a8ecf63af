package coffer.node.runtime.dispatch;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The executor of actors that need less time for a message than a thread needs to wake up. An idle
 * actor runs on the thread that sends to it, for one turn of its mailbox. Further turns go to a
 * pool, whose queue has each actor at most once.
 */
final class SenderThreads extends ThreadPoolExecutor {
  private static final long IDLE_SECONDS = 20;
  private static final ScopedValue<Boolean> IN_TURN = ScopedValue.newInstance();

  SenderThreads(int threads, ThreadFactory factory) {
    super(threads, threads, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
    allowCoreThreadTimeOut(true);
  }

  @Override
  public void execute(Runnable turn) {
    if (IN_TURN.isBound()) {
      super.execute(turn);
      return;
    }
    try {
      ScopedValue.where(IN_TURN, true).run(turn);
    } catch (RuntimeException failed) {
      throw failed;
    } catch (Exception interrupted) {
      // A mailbox throws its thread's interrupt between two messages. It was meant for the sender.
      Thread.currentThread().interrupt();
    }
  }
}
