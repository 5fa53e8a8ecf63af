package coffer.bench.expiry;

import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import coffer.bench.wire.Target;
import coffer.bench.work.ParallelTask;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLSocketFactory;

/**
 * Compares the rate at which a lifecycle rule empties a bucket with that of DeleteObjects, and what
 * each does to the writes of another client. The server needs a short {@code lifecycle.interval}.
 */
public final class ExpiryRates {
  private static final int WRITERS = 16;
  private static final int PAGE = 1_000;
  private static final Duration LOOK = Duration.ofMillis(10);
  private static final Duration START_MAX = Duration.ofMinutes(2);
  private static final Duration EACH_MAX = Duration.ofMillis(20);

  /** A date in the past, so that days need not be shortened. */
  private static final String RULE =
      "<LifecycleConfiguration><Rule><ID>all</ID><Filter><Prefix></Prefix></Filter>"
          + "<Status>Enabled</Status><Expiration><Date>2020-01-01T00:00:00Z</Date></Expiration>"
          + "</Rule></LifecycleConfiguration>";

  private final Target target;
  private final SSLSocketFactory tls;
  private final PrintStream out;
  private final int objects;
  private final Body body;

  private record Rate(double perSecond, double putP99Millis) {}

  private interface Emptying {
    void run() throws IOException, InterruptedException;
  }

  /**
   * @param target its bucket's name begins those of the new buckets, which are deleted afterwards
   * @param bytes of each object
   */
  public ExpiryRates(
      Target target, SSLSocketFactory tls, PrintStream out, int objects, long bytes) {
    this.target = target;
    this.tls = tls;
    this.out = out;
    this.objects = objects;
    this.body = Body.ofLength(bytes);
  }

  /**
   * Prints a line for each round; the first warms the server up.
   *
   * @param connections that send DeleteObjects, with 1,000 keys each
   */
  public void run(int rounds, int connections) throws IOException, InterruptedException {
    out.printf(
        "%5s %16s %10s %12s %10s %6s%n",
        "round", "DeleteObjects/s", "PUT p99 ms", "lifecycle/s", "PUT p99 ms", "ratio");
    for (int round = 1; round <= rounds; round++) {
      var asked = byRequests(filled(), connections);
      var ruled = byRule(filled());
      out.printf(
          "%5d %,16.0f %10.1f %,12.0f %10.1f %6.2f%n",
          round,
          asked.perSecond(),
          asked.putP99Millis(),
          ruled.perSecond(),
          ruled.putP99Millis(),
          ruled.perSecond() / asked.perSecond());
    }
  }

  private static String key(int number) {
    return "%09d".formatted(number);
  }

  /** Never a bucket that exists, since the rule deletes all that is in it. */
  private Target newBucket() throws IOException {
    var bucket = target.in(target.bucket() + "-" + Long.toHexString(System.nanoTime()));
    try (var client = new Client(bucket, 0, tls)) {
      client.createBucket();
    }
    return bucket;
  }

  private Target filled() throws IOException, InterruptedException {
    var bucket = newBucket();
    var next = new AtomicInteger();
    ParallelTask.each(
        WRITERS,
        number -> {
          try (var client = new Client(bucket, number, tls)) {
            for (int i = next.getAndIncrement(); i < objects; i = next.getAndIncrement()) {
              client.put(key(i), body);
            }
          }
        });
    return bucket;
  }

  private Rate byRequests(Target bucket, int connections) throws IOException, InterruptedException {
    var next = new AtomicInteger();
    ParallelTask.Task deleting =
        number -> {
          try (var client = new Client(bucket, number, tls)) {
            for (int i = next.getAndAdd(PAGE); i < objects; i = next.getAndAdd(PAGE)) {
              client.request("POST", "", "delete=", deletion(i));
            }
          }
        };
    return measure(bucket, () -> {}, () -> ParallelTask.each(connections, deleting));
  }

  private String deletion(int first) {
    var xml = new StringBuilder("<Delete><Quiet>true</Quiet>");
    for (int i = first; i < Math.min(objects, first + PAGE); i++) {
      xml.append("<Object><Key>").append(key(i)).append("</Key></Object>");
    }
    return xml.append("</Delete>").toString();
  }

  /** From the deletion of the first key to that of the last; rules go in the order of keys. */
  private Rate byRule(Target bucket) throws IOException, InterruptedException {
    try (var client = new Client(bucket, 0, tls)) {
      return measure(
          bucket,
          () -> {
            client.request("PUT", "", "lifecycle=", RULE);
            awaitGone(client, key(0), START_MAX);
          },
          () -> {
            awaitGone(client, key(objects - 1), EACH_MAX.multipliedBy(objects));
            awaitGone(client, key(objects - 1).substring(0, 6), START_MAX);
          });
    }
  }

  private static void awaitGone(Client client, String prefix, Duration patience)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (client
        .request("GET", "", "list-type=2&max-keys=1&prefix=" + prefix, "")
        .contains("<Key>")) {
      if (System.nanoTime() - start > patience.toNanos()) {
        throw new IOException(
            "the rule has not deleted %s in %d s: start the server with lifecycle.interval = 1s"
                .formatted(prefix, patience.toSeconds()));
      }
      Thread.sleep(LOOK);
    }
  }

  /** Deletes the bucket afterwards, which fails unless it is empty. */
  private Rate measure(Target bucket, Emptying untimed, Emptying timed)
      throws IOException, InterruptedException {
    var other = newBucket();
    Rate rate;
    try (var client = new Client(other, 0, tls)) {
      untimed.run();
      long start = System.nanoTime();
      try (var writes = new SteadyWrites(client)) {
        timed.run();
        rate = new Rate(objects * 1e9 / (System.nanoTime() - start), writes.p99Millis());
      }
      client.delete(SteadyWrites.KEY);
      client.request("DELETE", "", "", "");
    }
    try (var client = new Client(bucket, 0, tls)) {
      client.request("DELETE", "", "", "");
    }
    return rate;
  }
}
