package coffer.bench.slow;

import coffer.bench.wire.Client;
import coffer.bench.wire.ErrorResponseException;
import coffer.bench.wire.Throttle;
import coffer.bench.wire.WrongContentException;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;

/** Throttled transfers, each with a connection and a virtual thread of its own. None is retried. */
final class SlowClients implements AutoCloseable {
  private static final Duration START_INTERVAL = Duration.ofMillis(20);
  private static final Duration STARTS_MAX = Duration.ofSeconds(20);

  /** The request of the client with a number. */
  @FunctionalInterface
  interface Transfer {
    void run(Client client, int number) throws IOException;
  }

  private final IntFunction<Client> clients;
  private final Measurement measured;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final AtomicInteger running = new AtomicInteger();
  private final LongAdder moved = new LongAdder();

  SlowClients(IntFunction<Client> clients, Measurement measured) {
    this.clients = clients;
    this.measured = measured;
    EnumSet.range(Figure.COMPLETE, Figure.WRONG).forEach(outcome -> measured.add(outcome, 0));
  }

  /** Starts the transfers one after the other, and returns when the last has been started. */
  void start(int count, IntFunction<Throttle> throttles, Transfer transfer)
      throws InterruptedException {
    long interval = Math.min(START_INTERVAL.toNanos(), STARTS_MAX.toNanos() / count);
    long start = System.nanoTime();
    for (int next = 0; next < count; next++) {
      int number = next;
      TimeUnit.NANOSECONDS.sleep(start + number * interval - System.nanoTime());
      running.incrementAndGet();
      threads.execute(() -> run(number, new Timed(throttles.apply(number)), transfer));
    }
    threads.shutdown();
  }

  private void run(int number, Timed throttle, Transfer transfer) {
    long start = System.nanoTime();
    // A transfer counts as cut until it has another outcome, so that none can vanish.
    measured.add(Figure.CUT, 1);
    try (var client = clients.apply(number)) {
      client.throttle(throttle);
      transfer.run(client, number);
      measured.add(Figure.COMPLETE, 1);
    } catch (ErrorResponseException refused) {
      measured.count(Figure.REFUSED, refused);
    } catch (WrongContentException wrong) {
      measured.count(Figure.WRONG, wrong);
    } catch (IOException | RuntimeException cut) {
      boolean late = Thread.currentThread().isInterrupted();
      measured.count(Figure.CUT, late ? new IOException("it did not end in time") : cut);
    }
    measured.add(Figure.CUT, -1);
    measured.peak(Figure.WAIT_SECONDS, (double) throttle.longestWaitNanos() / 1e9);
    measured.peak(Figure.LONGEST_SECONDS, (double) (System.nanoTime() - start) / 1e9);
    running.decrementAndGet();
  }

  /** Measures the time outside of a throttle, in which the client waits for the store. */
  private final class Timed implements Throttle {
    private final Throttle throttle;
    private long since = System.nanoTime();
    private long longest;

    Timed(Throttle throttle) {
      this.throttle = throttle;
    }

    @Override
    public void moved(int bytes) throws InterruptedException {
      longest = longestWaitNanos();
      moved.add(bytes);
      try {
        throttle.moved(bytes);
      } finally {
        since = System.nanoTime();
      }
    }

    long longestWaitNanos() {
      return Math.max(longest, System.nanoTime() - since);
    }
  }

  int running() {
    return running.get();
  }

  /** Returns the bytes that all clients have sent and received. */
  long bytes() {
    return moved.sum();
  }

  /** Waits for at most the given time, and returns whether all transfers have ended. */
  boolean await(Duration time) throws InterruptedException {
    return threads.awaitTermination(time.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Stops the transfers that have not ended. They count as cut. */
  @Override
  public void close() {
    threads.shutdownNow();
    threads.close();
  }
}
