package coffer.rig.fault;

import coffer.lab.cluster.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The output of {@code rig probe}: how each kind of fault is injected on this machine, or why it
 * cannot be.
 */
public final class Probe {
  private Probe() {}

  /** Returns for each topology the kinds that can be injected into it on this machine. */
  public static Map<Topology, List<FaultKind>> possible(List<Topology> topologies)
      throws IOException {
    var means = capabilities();
    var possible = new LinkedHashMap<Topology, List<FaultKind>>();
    for (var topology : topologies) {
      possible.put(
          topology,
          Arrays.stream(FaultKind.values())
              .filter(kind -> obstacle(kind, topology, means).isEmpty())
              .toList());
    }
    return possible;
  }

  /** Returns one line per kind. */
  public static List<String> lines(Topology topology) throws IOException {
    var means = capabilities();
    var lines = new ArrayList<String>();
    for (var kind : FaultKind.values()) {
      var fitting =
          kind.needsDrives() || kind == FaultKind.NODE_OUT
              ? new Topology(topology.zones(), 4, 3)
              : topology;
      var why = obstacle(kind, fitting, means).map(reason -> "not injected: " + reason);
      lines.add("%-21s %s".formatted(kind.word(), why.orElseGet(() -> means.method(kind))));
    }
    return lines;
  }

  private static Optional<String> obstacle(FaultKind kind, Topology topology, Capabilities means) {
    return new SafetyRule(topology).obstacle(kind).or(() -> means.obstacle(kind));
  }

  private static Capabilities capabilities() throws IOException {
    var folder = Files.createTempDirectory("coffer-rig-probe");
    try {
      return Capabilities.probe(folder);
    } finally {
      Files.deleteIfExists(folder);
    }
  }
}
