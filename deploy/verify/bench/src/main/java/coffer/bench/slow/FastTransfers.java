package coffer.bench.slow;

import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import coffer.bench.work.ParallelTask;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;

/** PUTs and GETs of 16 MiB at full speed. Each connection has a key for either. */
final class FastTransfers {
  private static final Body BODY = Body.ofLength(16 << 20);

  /** Successful MB/s. */
  record Rates(double put, double get) {}

  private final IntFunction<Client> clients;
  private final int connections;

  /** Writes the objects that the GETs read. */
  FastTransfers(IntFunction<Client> clients, int connections) throws IOException {
    this.clients = clients;
    this.connections = connections;
    for (int number = 0; number < connections; number++) {
      try (var client = clients.apply(number)) {
        client.put("fast/get-" + number, BODY);
      }
    }
  }

  /** Runs GETs and then PUTs, each for the given time. A connection ends at its first failure. */
  Rates measure(Duration time, Measurement failures) throws IOException, InterruptedException {
    failures.add(Figure.FAST_FAILURES, 0);
    double get = rate(time, failures, (client, number) -> client.get("fast/get-" + number, BODY));
    double put = rate(time, failures, (client, number) -> client.put("fast/put-" + number, BODY));
    return new Rates(put, get);
  }

  private double rate(Duration time, Measurement failures, SlowClients.Transfer transfer)
      throws IOException, InterruptedException {
    var bytes = new LongAdder();
    long start = System.nanoTime();
    ParallelTask.each(
        connections,
        number -> {
          try (var client = clients.apply(number)) {
            while (System.nanoTime() - start < time.toNanos()) {
              transfer.run(client, number);
              bytes.add(BODY.length());
            }
          } catch (IOException failed) {
            failures.count(Figure.FAST_FAILURES, failed);
          }
        });
    return bytes.doubleValue() * 1e3 / (double) (System.nanoTime() - start);
  }
}
