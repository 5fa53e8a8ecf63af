package coffer.bench.tenant;

import coffer.bench.wire.Client;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Clients that repeat a request without a pause, also after SlowDown. */
final class Flood implements AutoCloseable {
  /** What the clients send. */
  @FunctionalInterface
  interface Request {
    void send(Client client) throws IOException;
  }

  private final List<Thread> threads = new ArrayList<>();
  private final LongAdder served = new LongAdder();
  private final LongAdder refused = new LongAdder();
  private volatile boolean stopped;
  private volatile @Nullable IOException failure;

  Flood(Tenant tenant, int connections, Request request) {
    for (int number = 0; number < connections; number++) {
      var client = tenant.client(number);
      threads.add(Thread.ofPlatform().daemon().start(() -> repeat(client, request)));
    }
  }

  private void repeat(Client client, Request request) {
    try (client) {
      while (!stopped) {
        try {
          request.send(client);
          served.increment();
        } catch (IOException failed) {
          if (!String.valueOf(failed.getMessage()).contains("SlowDown")) {
            failure = failed;
            return;
          }
          refused.increment();
        }
      }
    }
  }

  long served() {
    return served.sum();
  }

  long refused() {
    return refused.sum();
  }

  /** Begins no further requests. */
  void stop() {
    stopped = true;
  }

  /** Waits for the requests under way; fails if any had another error than SlowDown. */
  @Override
  public void close() throws IOException {
    stop();
    try {
      for (var thread : threads) {
        thread.join();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    var failed = failure;
    if (failed != null) {
      throw failed;
    }
  }
}
