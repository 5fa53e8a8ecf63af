package coffer.bench.append;

import coffer.bench.turn.ServerProcesses;
import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import coffer.bench.wire.Target;
import coffer.bench.wire.TrustedCertificates;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Compares the CPU time that all nodes take for a log of 10,000 records with that for a log of 10,
 * and the rate of reading it with that of an ordinary object. The two sides take turns, and the
 * median turn counts.
 */
public final class AppendedLogs {
  private static final int SHORT = 10;
  private static final int LONG = 10_000;
  private static final int TURNS = 9;
  private static final int APPENDS_PER_TURN = 200;
  private static final int READS_PER_TURN = 1500;
  private static final int TAIL_BYTES = 100;
  private static final long BYTES_PER_TURN = 200_000_000;

  private final Target target;
  private final ServerProcesses servers;
  private final PrintStream out;

  private interface Work {
    void run(int turn) throws IOException;
  }

  /** A figure for the long log, and for what it is compared with. */
  private record Pair(double log, double other) {}

  public AppendedLogs(Target target, ServerProcesses servers, PrintStream out) {
    this.target = target;
    this.servers = servers;
    this.out = out;
  }

  /** Prints three lines for each node and size of a record. */
  public void run(List<Integer> sizes) throws IOException {
    if (!servers.known()) {
      throw new IOException("the CPU time of the servers is unknown: run them on this machine");
    }
    out.printf("%4s %7s %-22s %10s %10s %6s%n", "node", "record", "", "long log", "other", "ratio");
    for (int size : sizes) {
      for (int node = 0; node < target.endpoints().size(); node++) {
        try (var client = new Client(target, node, TrustedCertificates.ofJvm())) {
          client.createBucket();
          measure(client, node + 1, size);
        }
      }
    }
  }

  private void measure(Client client, int node, int size) throws IOException {
    var whole = Body.distinct(size, (long) LONG * size);
    int filled = LONG - TURNS * APPENDS_PER_TURN;
    append(client, "long", whole, 0, filled);
    var appends =
        inTurns(
            servers::cpuMicros,
            turn ->
                append(client, "long", whole, filled + turn * APPENDS_PER_TURN, APPENDS_PER_TURN),
            turn -> {
              for (int log = 0; log < APPENDS_PER_TURN / SHORT; log++) {
                append(client, "short/" + turn + "/" + log, whole, 0, SHORT);
              }
            });
    print(
        node,
        size,
        "append, CPU µs",
        appends.log() / APPENDS_PER_TURN,
        appends.other() / APPENDS_PER_TURN);

    var tails =
        inTurns(
            servers::cpuMicros,
            _ -> readTail(client, "long", whole, whole.length()),
            _ -> readTail(client, "short/0/0", whole, (long) SHORT * size));
    print(node, size, "tail, CPU µs", tails.log() / READS_PER_TURN, tails.other() / READS_PER_TURN);

    client.put("ordinary", whole);
    long times = Math.ceilDiv(BYTES_PER_TURN, whole.length());
    var reads =
        inTurns(
            System::nanoTime,
            _ -> read(client, "long", whole, times),
            _ -> read(client, "ordinary", whole, times));
    double bytes = 1e3 * times * whole.length();
    print(node, size, "whole, MB/s", bytes / reads.log(), bytes / reads.other());

    client.delete("long");
    client.delete("ordinary");
    for (int log = 0; log < TURNS * APPENDS_PER_TURN / SHORT; log++) {
      client.delete("short/" + log % TURNS + "/" + log / TURNS);
    }
  }

  private static void append(Client client, String key, Body whole, int first, int count)
      throws IOException {
    long size = whole.length() / LONG;
    for (long record = first; record < first + count; record++) {
      client.append(key, record * size, whole.range(record * size, size));
    }
  }

  private static void readTail(Client client, String key, Body whole, long size)
      throws IOException {
    for (int read = 0; read < READS_PER_TURN; read++) {
      client.getRange(key, whole, size - TAIL_BYTES, TAIL_BYTES);
    }
  }

  private static void read(Client client, String key, Body whole, long times) throws IOException {
    for (long read = 0; read < times; read++) {
      client.get(key, whole);
    }
  }

  private static Pair inTurns(LongSupplier meter, Work log, Work other) throws IOException {
    var taken = new long[2][TURNS];
    for (int turn = 0; turn < TURNS; turn++) {
      long start = meter.getAsLong();
      log.run(turn);
      long between = meter.getAsLong();
      other.run(turn);
      taken[0][turn] = between - start;
      taken[1][turn] = meter.getAsLong() - between;
    }
    Arrays.sort(taken[0]);
    Arrays.sort(taken[1]);
    return new Pair((double) taken[0][TURNS / 2], (double) taken[1][TURNS / 2]);
  }

  private void print(int node, int size, String what, double log, double other) {
    out.printf("%4d %,7d %-22s %,10.0f %,10.0f %6.2f%n", node, size, what, log, other, log / other);
  }
}
