package coffer.node.runtime.dispatch;

import coffer.kms.stage.Reason;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A periodic task that is repeated after a failed run. A {@link
 * java.util.concurrent.ScheduledExecutorService} would silently cancel it.
 */
public record RepeatedTask(String name, Runnable work) implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(RepeatedTask.class);

  @Override
  public void run() {
    try {
      work.run();
    } catch (RuntimeException failed) {
      LOG.warn("{} failed and will be retried: {}", name, Reason.of(failed));
    } catch (Error failed) {
      LOG.error("{} failed and will be retried", name, failed);
    }
  }
}
