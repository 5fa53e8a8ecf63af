package coffer.node.start;

import coffer.http.server.HttpServer;
import coffer.node.config.DrainSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stop of the port for clients, in two steps. First the node serves on until load balancers
 * have noticed that it is not ready. Later it closes the port and waits for the requests in
 * progress.
 */
final class Drain {
  private static final Logger LOG = LoggerFactory.getLogger(Drain.class);

  private static final Duration SHORT_WAIT = DrainSettings.DEFAULT.timeout();

  /** The time that the server gets to close the connections that remain at the timeout. */
  private static final Duration CLOSING_MAX = Duration.ofSeconds(5);

  private final DrainSettings settings;
  private final CountDownLatch hurried = new CountDownLatch(1);
  private volatile Duration waited = Duration.ZERO;

  Drain(DrainSettings settings) {
    this.settings = settings;
  }

  /**
   * Skips the delay and shortens the wait. A node that restarts itself is impaired until it has
   * done so, and one slow download must not prolong that.
   */
  void hurry() {
    hurried.countDown();
  }

  /** The first step, for a node that has turned unready. Blocks for the delay. */
  void begin() throws InterruptedException {

    if (settings.delay().isZero() || hurried.getCount() == 0) {
      return;
    }
    LOG.info(
        "draining: the port closes in {} s, and requests then get {} s to finish",
        settings.delay().toSeconds(),
        settings.timeout().toSeconds());
    if (hurried.await(settings.delay().toMillis(), TimeUnit.MILLISECONDS)) {
      LOG.info("closing the port early, because the node cannot go on without a restart");
    }
  }

  /** The second step. Blocks. */
  void finish(HttpServer.Bound bound)
      throws InterruptedException, ExecutionException, TimeoutException {
    var timeout =
        hurried.getCount() == 0
            ? Collections.min(List.of(settings.timeout(), SHORT_WAIT))
            : settings.timeout();
    long begun = System.nanoTime();
    try {
      bound
          .terminate(timeout)
          .toCompletableFuture()
          .get(timeout.plus(CLOSING_MAX).toMillis(), TimeUnit.MILLISECONDS);
    } finally {
      waited = Duration.ofNanos(System.nanoTime() - begun);
      if (!timeout.isZero() && waited.compareTo(settings.timeout()) >= 0) {
        LOG.warn(
            "requests were cut off after {} s; drain.timeout sets that time", timeout.toSeconds());
      }
    }
  }

  /** Whether the second step has taken more than a few seconds. */
  boolean tookLong() {
    return waited.compareTo(SHORT_WAIT) > 0;
  }
}
