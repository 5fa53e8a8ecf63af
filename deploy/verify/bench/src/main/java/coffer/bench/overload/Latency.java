package coffer.bench.overload;

import coffer.bench.wire.Client;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The latency of single requests, which go to all nodes in turn. */
final class Latency {
  private static final Duration ROUND = Duration.ofMillis(500);
  private static final Duration RECOVERY_MAX = Duration.ofSeconds(30);
  private static final int NORMAL_ROUNDS = 3;
  private static final double NORMAL_FACTOR = 2;

  private final Cluster cluster;
  private final Transfers transfers;

  Latency(Cluster cluster, Transfers transfers) {
    this.cluster = cluster;
    this.transfers = transfers;
  }

  /** Returns the mean latency in seconds, as the median of three rounds; infinity for errors. */
  double normal() throws InterruptedException {
    return List.of(round(), round(), round()).stream().sorted().toList().get(1);
  }

  /**
   * Returns the seconds until the first of three rounds in a row that take at most twice the normal
   * latency; infinity if there is none in 30 s.
   */
  double secondsUntil(double normal) throws InterruptedException {
    long start = System.nanoTime();
    long since = 0;
    for (int good = 0; good < NORMAL_ROUNDS; ) {
      if (round() <= NORMAL_FACTOR * normal) {
        good++;
      } else {
        good = 0;
        since = System.nanoTime() - start;
        if (since > RECOVERY_MAX.toNanos()) {
          return Double.POSITIVE_INFINITY;
        }
      }
    }
    return (double) since / 1e9;
  }

  private double round() throws InterruptedException {
    var clients = cluster.clients();
    try {
      for (var client : clients) {
        client.connect();
      }
      long start = System.nanoTime();
      int requests = 0;
      while (System.nanoTime() - start < ROUND.toNanos()) {
        for (var client : clients) {
          transfers.send(client);
          requests++;
        }
      }
      return (double) (System.nanoTime() - start) / 1e9 / requests;
    } catch (IOException failed) {
      Thread.sleep(ROUND);
      return Double.POSITIVE_INFINITY;
    } finally {
      clients.forEach(Client::close);
    }
  }
}
