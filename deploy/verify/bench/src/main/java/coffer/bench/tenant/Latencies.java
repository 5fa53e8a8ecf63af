package coffer.bench.tenant;

import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * The latencies of a client that writes and reads a small object and reads a streamed one, with
 * pauses.
 */
record Latencies(Histogram gets, Histogram puts, Histogram streams) {
  static final Body SMALL = Body.ofLength(4_096);
  static final Body STREAMED = Body.ofLength(256 << 10);

  private static final Duration PAUSE = Duration.ofMillis(1);

  Latencies() {
    this(new Histogram(3), new Histogram(3), new Histogram(3));
  }

  void add(Client client, Duration length) throws IOException {
    long end = System.nanoTime() + length.toNanos();
    while (System.nanoTime() - end < 0) {
      time(puts, client, own -> own.put("small", SMALL));
      time(gets, client, own -> own.get("small", SMALL));
      time(streams, client, own -> own.get("large", STREAMED));
    }
  }

  private static void time(Histogram into, Client client, Flood.Request request)
      throws IOException {
    long start = System.nanoTime();
    request.send(client);
    into.recordValue(System.nanoTime() - start);
    LockSupport.parkNanos(PAUSE.toNanos());
  }

  /** The p99 of each in milliseconds, each with its ratio to that of others. */
  String beside(Latencies others) {
    return beside(gets, others.gets)
        + " "
        + beside(puts, others.puts)
        + " "
        + beside(streams, others.streams);
  }

  private static String beside(Histogram own, Histogram other) {
    double p99 = (double) own.getValueAtPercentile(99);
    return "%10.2f %6.2f".formatted(p99 / 1e6, p99 / (double) other.getValueAtPercentile(99));
  }
}
