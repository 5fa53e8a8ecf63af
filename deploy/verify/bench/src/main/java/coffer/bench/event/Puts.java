package coffer.bench.event;

import coffer.bench.turn.DiskFlushes;
import coffer.bench.turn.Spread;
import coffer.bench.wire.Body;
import coffer.bench.work.ParallelTask;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * One turn of PUTs of 4 KiB. Each key has the time at which its PUT was due, from which the {@link
 * Receiver} counts.
 */
record Puts(long count, double perSecond, double cpuMicrosEach, double flushesEach) {
  static final int CONNECTIONS = 16;

  private static final Body BODY = Body.ofLength(4096);

  /**
   * @param rate of all connections together; 0 for as many as the server takes
   */
  static Puts run(Server server, String bucket, int connections, Duration length, double rate)
      throws IOException, InterruptedException {
    var done = new LongAdder();
    long cpu = server.cpuMicros();
    double flushes = DiskFlushes.count();
    long start = System.nanoTime();
    long end = start + length.toNanos();
    ParallelTask.each(
        connections,
        connection -> {
          try (var client = server.client(bucket)) {
            for (long n = connection; System.nanoTime() - end < 0; n += connections) {
              long due = rate == 0 ? System.nanoTime() : start + (long) (n * 1e9 / rate);
              while (System.nanoTime() - due < 0) {
                LockSupport.parkNanos(due - System.nanoTime());
              }
              client.put("due" + due + "n" + n, BODY);
              done.increment();
            }
          }
        });
    double count = done.doubleValue();
    return new Puts(
        done.sum(),
        count * 1e9 / (double) (System.nanoTime() - start),
        (double) (server.cpuMicros() - cpu) / count,
        (DiskFlushes.count() - flushes) / count);
  }

  /** Returns the median of some figures, and their range. */
  static String spread(String format, List<Double> figures) {
    var of = Spread.of(figures);
    return "%s (%s to %s)"
        .formatted(
            format.formatted(of.median()), format.formatted(of.low()), format.formatted(of.high()));
  }
}
