package coffer.bench.overload;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import coffer.bench.wire.Client;
import coffer.bench.wire.ErrorResponseException;
import coffer.bench.wire.SdkClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;

/** Many connections, each with one request in flight. A crowd is used once. */
final class Crowd {
  /**
   * Linux would give each waiting upload 4 MiB. Hundreds of them use up the TCP memory that the
   * servers on this machine share, and the kernel then drops the packets between the nodes too.
   */
  private static final int SEND_BUFFER_BYTES = 512 << 10;

  /** As many as {@code aws s3 cp} opens. They share their quota of retries. */
  private static final int CONNECTIONS_PER_SDK_CLIENT = 10;

  private static final int SDK_ATTEMPTS = 3;
  private static final Duration AFTER_SLOW_DOWN = Duration.ofSeconds(1);
  private static final Duration AFTER_ERROR = Duration.ofMillis(100);

  /** An SDK checks such an idle connection before it uses it, since a server may close it. */
  private static final Duration STALE = Duration.ofSeconds(2);

  private static final Duration LAST_ANSWER_MAX = Duration.ofSeconds(150);
  private static final Duration CHECKS = Duration.ofMillis(500);

  /** A check that is repeated while the load lasts, and ends it by failing. */
  @FunctionalInterface
  interface Guard {
    void check() throws IOException;
  }

  private final Transfers transfers;
  private final int connections;
  private final Duration length;
  private final Guard guard;
  private final CountDownLatch over = new CountDownLatch(1);

  Crowd(Transfers transfers, int connections, Duration length, Guard guard) {
    this.transfers = transfers;
    this.connections = connections;
    this.length = length;
    this.guard = guard;
  }

  /** Runs the benchmark's own client, which pauses after an error as an SDK does. */
  Tally run(IntFunction<Client> clients) throws IOException, InterruptedException {
    var tally = new Tally();
    runEach(tally, number -> repeat(clients.apply(number), tally));
    return tally;
  }

  private void repeat(Client client, Tally tally) {
    try (client) {
      client.limitSendBuffer(SEND_BUFFER_BYTES);
      int failures = 0;
      while (over.getCount() > 0) {
        try {
          transfers.send(client);
          tally.succeeded(transfers.bytes());
          failures = 0;
        } catch (IOException failed) {
          tally.failed(failed);
          var pause = pause(failed, failures++, ThreadLocalRandom.current().nextDouble());
          if (over.await(pause.toNanos(), NANOSECONDS) || pause.compareTo(STALE) > 0) {
            client.close();
          }
        }
      }
    } catch (InterruptedException abandoned) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns an exponential back-off with full jitter, which begins anew with each transfer.
   *
   * @param failures how many came directly before this one
   * @param jitter from 0 to 1
   */
  static Duration pause(IOException failure, int failures, double jitter) {
    var base = AFTER_ERROR;
    var least = Duration.ZERO;
    if (failure instanceof ErrorResponseException response && response.isSlowDown()) {
      base = AFTER_SLOW_DOWN;
      least = response.retryAfter();
    }
    long nanos = (long) (jitter * (double) (base.toNanos() << (failures % SDK_ATTEMPTS)));
    return Duration.ofNanos(Math.max(nanos, least.toNanos()));
  }

  /** Runs clients of the AWS SDK. */
  Tally runSdk(Cluster cluster) throws IOException, InterruptedException {
    var clients = new ArrayList<SdkClient>();
    var tally = new Tally();
    try {
      while (clients.size() * CONNECTIONS_PER_SDK_CLIENT < connections) {
        clients.add(cluster.sdkClient(clients.size(), tally::attemptFailed));
      }
      runEach(tally, number -> repeat(clients.get(number % clients.size()), tally));
      return tally;
    } finally {
      clients.forEach(SdkClient::close);
    }
  }

  private void repeat(SdkClient client, Tally tally) {
    while (over.getCount() > 0) {
      try {
        transfers.send(client);
        tally.succeeded(transfers.bytes());
      } catch (IOException failed) {
        tally.gaveUp(failed);
      }
    }
  }

  private void runEach(Tally tally, IntConsumer connection)
      throws IOException, InterruptedException {
    var builder =
        Thread.ofVirtual().uncaughtExceptionHandler((thread, bug) -> tally.error(bug.toString()));
    var threads = new ArrayList<Thread>();
    tally.begin();
    long end = System.nanoTime() + length.toNanos();
    try {
      for (int started = 0; started < connections; started++) {
        int number = started;
        threads.add(builder.start(() -> connection.accept(number)));
      }
      for (long left = length.toNanos(); left > 0; left = end - System.nanoTime()) {
        NANOSECONDS.sleep(Math.min(left, CHECKS.toNanos()));
        guard.check();
      }
    } finally {
      over.countDown();
    }
    awaitAnswers(threads, tally);
  }

  /** Waits for connections that begin no further requests; one that goes on is an error. */
  static void awaitAnswers(List<Thread> threads, Tally tally) throws InterruptedException {
    long deadline = System.nanoTime() + LAST_ANSWER_MAX.toNanos();
    for (var thread : threads) {
      if (!thread.join(Duration.ofNanos(deadline - System.nanoTime()))) {
        tally.error("no answer");
        thread.interrupt();
      }
    }
  }
}
