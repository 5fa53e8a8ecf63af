package coffer.bench.option;

import coffer.bench.scale.LocalCluster;
import coffer.bench.scale.ScalePlan;
import coffer.bench.wire.Endpoint;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The parser of the options of {@code --scale}. */
public final class ScaleOptions {
  private static final int NODES_MAX = 99;
  private static final int OBJECTS_MAX = 100_000_000;
  private static final int PORT_MAX = 60_000;

  private ScaleOptions() {}

  /**
   * Creates the plan of a scale run; empty without {@code --scale}.
   *
   * @throws IllegalArgumentException for invalid options
   */
  public static Optional<ScalePlan> of(BenchmarkOptions options) {
    var growth = options.growth;
    if (!growth.scale) {
      refuse("--nodes", growth.nodes);
      refuse("--objects", growth.objects);
      refuse("--clusters", growth.clusters);
      refuse("--cluster-dir", growth.folder);
      refuse("--cluster-port", growth.port);
      return Optional.empty();
    }
    if (options.second.endpoints.isPresent()
        || !options.server.pids.isEmpty()
        || growth.nodes.isPresent() && growth.clusters.isPresent()) {
      throw new IllegalArgumentException(
          "--scale works only with --nodes, --clusters or --endpoint");
    }
    var nodes = NumberRange.list("--nodes", growth.nodes.orElse("1,3,6,9"), NODES_MAX);
    nodes.forEach(LocalCluster::zones);
    return Optional.of(
        new ScalePlan(
            given(options),
            nodes,
            NumberRange.list(
                "--objects", growth.objects.orElse("1000,10000,100000,1000000"), OBJECTS_MAX),
            Checkout.launcher(),
            growth.folder.orElse(Path.of("bench-clusters")),
            NumberRange.check("--cluster-port", growth.port.orElse(9700), 1024, PORT_MAX)));
  }

  private static void refuse(String name, Optional<?> value) {
    if (value.isPresent()) {
      throw new IllegalArgumentException(name + " needs --scale");
    }
  }

  /** Returns the running clusters, or a single one given by {@code --endpoint}. */
  private static List<List<Endpoint>> given(BenchmarkOptions options) {
    var growth = options.growth;
    if (growth.clusters.isPresent()) {
      return Arrays.stream(growth.clusters.get().split(";", -1)).map(Endpoint::list).toList();
    }
    return options.server.endpoints.isPresent() && growth.nodes.isEmpty()
        ? List.of(Endpoint.list(options.server.endpoints.get()))
        : List.of();
  }
}
