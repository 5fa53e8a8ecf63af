package coffer.bench.event;

import coffer.bench.wire.Body;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The same objects of 16 MiB from one node to another, by replication and by {@code mc mirror}. The
 * second node is paused while they are written, so that both begin with all objects waiting.
 */
public record ReplicationSpeed(int objects, int turns, PrintStream out) {
  private static final int MEBIBYTES = 16;
  private static final Duration ARRIVAL_MAX = Duration.ofMinutes(5);

  /**
   * @param cpuMillis of both nodes for each object, without those of {@code mc}
   */
  private record Turn(double rate, double cpuMillis) {}

  /** Prints both rates. A first round warms up. */
  public void run(Servers servers) throws IOException, InterruptedException {
    var first = servers.coffer("first", "");
    var second = servers.coffer("second", "");
    first.createSite(second);
    var replicated = new ArrayList<Turn>();
    var mirrored = new ArrayList<Turn>();
    var ratios = new ArrayList<Double>();
    for (int round = 0; round <= turns; round++) {
      var own = replicate(first, second, "round-" + round);
      var other = mirror(servers, first, second, "round-" + round);
      if (round > 0) {
        replicated.add(own);
        mirrored.add(other);
        ratios.add(own.rate() / other.rate());
      }
    }
    out.printf(
        "replication %s MiB/s, mc mirror %s MiB/s, x %s%n",
        spread(replicated, Turn::rate), spread(mirrored, Turn::rate), Puts.spread("%.2f", ratios));
    out.printf(
        "CPU of both nodes for an object: replication %s ms, mc mirror %s ms and its own%n",
        spread(replicated, Turn::cpuMillis), spread(mirrored, Turn::cpuMillis));
  }

  private static String spread(List<Turn> turns, Function<Turn, Double> figure) {
    return Puts.spread("%.0f", turns.stream().map(figure).toList());
  }

  private Turn turn(double rate, long cpuMicros) {
    return new Turn(rate, cpuMicros / 1e3 / objects);
  }

  private Turn replicate(Server first, Server second, String bucket)
      throws IOException, InterruptedException {
    first.createVersionedBucket(bucket);
    second.createVersionedBucket(bucket);
    first.replicate(bucket, second);
    var body = Body.ofLength((long) MEBIBYTES << 20);
    signal("-STOP", second);
    try (var client = first.client(bucket)) {
      for (int number = 0; number < objects; number++) {
        client.put("object-" + number, body);
      }
    }
    long cpu = first.cpuMicros() + second.cpuMicros();
    long start = System.nanoTime();
    signal("-CONT", second);
    double rate = rateOnArrival(second, bucket, start);
    return turn(rate, first.cpuMicros() + second.cpuMicros() - cpu);
  }

  private Turn mirror(Servers servers, Server first, Server second, String bucket)
      throws IOException, InterruptedException {
    var copy = bucket + "-mirror";
    second.createVersionedBucket(copy);
    var variables =
        Map.of(
            "MC_HOST_first", withKeys(first),
            "MC_HOST_second", withKeys(second),
            "MC_CONFIG_DIR", servers.folder().resolve("mc").toString());
    long cpu = first.cpuMicros() + second.cpuMicros();
    long start = System.nanoTime();
    execute(variables, List.of("mc", "mirror", "--quiet", "first/" + bucket, "second/" + copy));
    double rate = rateOnArrival(second, copy, start);
    return turn(rate, first.cpuMicros() + second.cpuMicros() - cpu);
  }

  private double rateOnArrival(Server server, String bucket, long start)
      throws IOException, InterruptedException {
    try (var client = server.client(bucket)) {
      var all = "<KeyCount>" + objects + "</KeyCount>";
      while (!client.request("GET", "", "list-type=2", "").contains(all)) {
        if (System.nanoTime() - start > ARRIVAL_MAX.toNanos()) {
          throw new IOException("not all objects have arrived in " + bucket);
        }
        Thread.sleep(Duration.ofMillis(50));
      }
    }
    return objects * MEBIBYTES * 1e9 / (double) (System.nanoTime() - start);
  }

  private static String withKeys(Server server) {
    var keys = server.root().accessKeyId() + ":" + server.root().secret();
    return server.endpoint().toString().replace("://", "://" + keys + "@");
  }

  private static void signal(String signal, Server server)
      throws IOException, InterruptedException {
    execute(Map.of(), List.of("sh", "-c", "kill " + signal + " " + server.process().pid()));
  }

  private static void execute(Map<String, String> variables, List<String> words)
      throws IOException, InterruptedException {
    var command = new ProcessBuilder(words).redirectErrorStream(true);
    command.environment().putAll(variables);
    var process = command.start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(String.join(" ", words) + ": " + output);
    }
  }
}
