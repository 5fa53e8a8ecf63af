package coffer.bench.event;

import static java.util.stream.Collectors.joining;

import coffer.bench.store.LiveHeap;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The live heap of a node while events pile up for a webhook that is down. */
public record BacklogHeap(int events, PrintStream out) {
  private static final String NAME = "backlog";
  private static final int BATCH = 1000;
  private static final int STEPS = 10;
  private static final Pattern WAITING =
      Pattern.compile("(?m)^coffer_events_waiting\\{.*} (\\S+)$");

  /** Prints the heap after each tenth. Delete markers are the fastest way to make events. */
  public void run(Servers servers) throws IOException, InterruptedException {
    var heap = new LiveHeap(servers.folder().resolve("gc.log"));
    var server = servers.coffer("coffer", "-Xmx256m " + heap.jvmOption());
    try (var receiver = new Receiver();
        var client = server.client(NAME)) {
      server.createVersionedBucket(NAME);
      server.createWebhook(NAME, receiver.url());
      server.notify(NAME, NAME);
      receiver.goDown();
      for (int step = 1, made = 0; step <= STEPS; step++) {
        for (; made < (long) events * step / STEPS; made += BATCH) {
          var objects =
              IntStream.range(made, made + BATCH)
                  .mapToObj("<Object><Key>key-%010d</Key></Object>"::formatted)
                  .collect(joining("", "<Delete><Quiet>true</Quiet>", "</Delete>"));
          if (client.request("POST", "", "delete=", objects).contains("<Error>")) {
            throw new IOException("the node refused a deletion");
          }
        }
        heap.collect(server.process());
        out.printf(
            "%,9d events made, %,9.0f in the node's metrics: live heap at most %d MiB%n",
            made, waiting(server), heap.peakSoFar());
      }
    }
  }

  private static double waiting(Server server) throws IOException {
    try (var page = URI.create(server.endpoint() + "/-/metrics").toURL().openStream()) {
      return WAITING
          .matcher(new String(page.readAllBytes(), StandardCharsets.UTF_8))
          .results()
          .mapToDouble(found -> Double.parseDouble(found.group(1)))
          .sum();
    }
  }
}
