package coffer.bench.endurance;

import coffer.bench.overload.Cluster;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Rounds of {@link MixedLoad}, with a sample of every node's resources after each. */
public final class Endurance {
  private final Cluster cluster;
  private final PrintStream out;
  private final Map<Series, List<Long>> samples = new LinkedHashMap<>();

  private record Series(int node, Resource resource) {}

  public Endurance(Cluster cluster, PrintStream out) {
    this.cluster = cluster;
    this.out = out;
  }

  /** Returns whether everything is flat; fails if a request does, or the store ends unhealthy. */
  public boolean run(int rounds, Duration each) throws IOException, InterruptedException {
    var load = new MixedLoad(cluster::client);
    out.print("round   objects node");
    Stream.of(Resource.values()).forEach(resource -> out.printf("%15s", resource.label));
    out.println();
    for (int round = 1; round <= rounds; round++) {
      load.run(each);
      cluster.checkSpace();
      for (int node = 0; node < cluster.size(); node++) {
        out.printf("%5d %9d %4d%s%n", round, load.objects(), node, sample(node));
      }
    }
    cluster.store().awaitHealthy(cluster);
    samples.forEach((series, values) -> print(series, Trend.of(values)));
    return samples.values().stream().map(Trend::of).allMatch(Trend::isFlat);
  }

  private String sample(int node) throws IOException, InterruptedException {
    var line = new StringBuilder();
    for (var resource : Resource.values()) {
      long value = new NodeUse(cluster, node).of(resource);
      samples.computeIfAbsent(new Series(node, resource), _ -> new ArrayList<>()).add(value);
      line.append("%15d".formatted(value));
    }
    return line.toString();
  }

  private void print(Series series, Trend trend) {
    out.printf(
        "node %d, %s: %.0f, then %.0f: %s%n",
        series.node,
        series.resource.label,
        trend.middle(),
        trend.last(),
        trend.isFlat() ? "flat" : "NOT FLAT");
  }
}
