package coffer.lab.command;

import coffer.lab.LabSetup;
import coffer.lab.cluster.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that describe a lab, for the commands that start one. */
final class LabOptions {
  static final int USUAL_ZONES = 3;

  private static final int COUNT_MAX = 9;

  /** More do not fit on one machine, nor do the relays between them. */
  private static final int NODES_MAX = 12;

  @Option(
      names = "--zones",
      paramLabel = "N",
      description = "number of zones (default: 3, or that of --zone-ids)")
  private Optional<Integer> zones = Optional.empty();

  @Option(
      names = "--zone-ids",
      paramLabel = "ID",
      split = ",",
      description = "IDs of the zones, such as use1-az4 (default: zone1-az1 and so on)")
  private List<String> zoneIds = new ArrayList<>();

  @Option(names = "--nodes", paramLabel = "N", description = "nodes in each zone (default: 1)")
  private Optional<Integer> nodes = Optional.empty();

  @Option(
      names = "--drives",
      paramLabel = "N",
      description = "drives in each node, with its data folder (default: 1)")
  private Optional<Integer> drives = Optional.empty();

  @Option(
      names = "--region",
      paramLabel = "REGION",
      description = "the region (default: us-east-1)")
  private Optional<String> region = Optional.empty();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "the nodes' configuration, which can declare buckets, keys and queues")
  private Optional<Path> config = Optional.empty();

  @Option(names = "--strict", description = "nodes refuse what AWS refuses")
  private boolean strict;

  /**
   * Returns the lab to start.
   *
   * @throws IllegalArgumentException if an option is wrong
   */
  LabShape shape() throws IOException {
    int zoneCount = zones.orElse(zoneIds.isEmpty() ? USUAL_ZONES : zoneIds.size());
    int nodeCount = nodes.orElse(1);
    requireUpTo(COUNT_MAX, zoneCount, "--zones");
    requireUpTo(COUNT_MAX, nodeCount, "--nodes");
    requireUpTo(Topology.DRIVES_MAX, drives.orElse(1), "--drives");
    if (zoneCount * nodeCount > NODES_MAX) {
      throw new IllegalArgumentException("a lab has at most " + NODES_MAX + " nodes");
    }
    if (config.isPresent()
        && !(Files.isRegularFile(config.get()) && Files.isReadable(config.get()))) {
      throw new IllegalArgumentException("the configuration " + config.get() + " cannot be read");
    }
    var topology = new Topology(zoneCount, nodeCount, drives.orElse(1));
    var ids = new LabSetup(strict, region, zoneIds, config).zonesOf(topology);
    return new LabShape(topology, new LabSetup(strict, region, ids, config));
  }

  private static void requireUpTo(int most, int given, String option) {
    if (given < 1 || given > most) {
      throw new IllegalArgumentException(option + " needs a number from 1 to " + most);
    }
  }

  /** Returns how a running lab differs from the options that were given; empty if it does not. */
  Optional<String> differenceOf(LabShape running, String itsRegion) {
    var size = running.topology();
    var setup = running.setup();
    if (strict && !setup.strict()) {
      return Optional.of("is not strict");
    }
    if (differs(zones, size.zones())
        || differs(nodes, size.nodesPerZone())
        || differs(drives, size.drives())) {
      return Optional.of("has " + size);
    }
    if (!zoneIds.isEmpty() && !zoneIds.equals(setup.zoneIds())) {
      return Optional.of("has the zones " + String.join(",", setup.zoneIds()));
    }
    if (differs(region, itsRegion)) {
      return Optional.of("is in the region " + itsRegion);
    }
    var file = config.map(given -> given.toAbsolutePath().normalize());
    return file.isEmpty() || file.equals(setup.config().map(Path::normalize))
        ? Optional.empty()
        : Optional.of("was not started with that configuration");
  }

  private static <T> boolean differs(Optional<T> given, T present) {
    return given.isPresent() && !given.get().equals(present);
  }
}
