package coffer.rig;

import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.ProductCommand;
import coffer.lab.cluster.Topology;
import coffer.rig.fault.DriveFaults;
import coffer.rig.fault.FaultKind;
import coffer.rig.fault.FaultSchedule;
import coffer.rig.fault.SeededFaultSchedule;
import coffer.rig.sabotage.CrashAtFlush;
import coffer.rig.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The local cluster of a run, and its faults. System properties of the rig:
 *
 * <ul>
 *   <li>{@code rig.checkout}: the checkout whose {@code node/target} is run (default: the working
 *       directory)
 *   <li>{@code rig.sabotage}: a bug to plant in all nodes; see {@link coffer.rig.sabotage.Sabotage}
 *   <li>{@code rig.namespaces}: {@code false} to run without network namespaces
 *   <li>{@code rig.disk-mib}: the size of each node's disk (default: 16384, allocated as it is
 *       written); 0 for plain folders
 * </ul>
 */
final class LocalTestBed {
  /** A node that takes the blobs of a group on other nodes for orphans deletes them in the run. */
  private static final String SHORT_QUARANTINE =
      "lifecycle { garbage-grace = 10s, garbage-interval = 2s, quarantine = 1s }";

  private LocalTestBed() {}

  /** Starts the cluster and waits until it serves. */
  static LocalCluster start(RunOptions options) throws IOException, InterruptedException {
    var cluster = LocalCluster.start(settings(options), nodeOptions(options));
    System.out.println("rig: " + cluster.topology());
    return cluster;
  }

  /**
   * Creates the schedule of the requested faults, which fits into the time of load.
   *
   * @throws IllegalArgumentException for an unknown kind
   */
  static FaultSchedule faults(LocalCluster cluster, RunOptions options) {
    return options.rounds() > 0
        ? SeededFaultSchedule.ofRounds(cluster, options.faults(), options.seed(), options.rounds())
        : SeededFaultSchedule.of(cluster, options.faults(), options.seed(), options.duration());
  }

  /** Returns the checkout whose nodes are run. */
  static Path checkout() {
    return Path.of(System.getProperty("rig.checkout", "")).toAbsolutePath();
  }

  /** Makes a whole run, and leaves its verdict in its folder. */
  static Verdict run(RunOptions options, Duration healing)
      throws IOException, InterruptedException {
    try (var cluster = start(options);
        var faults = faults(cluster, options)) {
      return new ChaosRun(options, cluster, faults, healing).judge();
    }
  }

  private static List<String> nodeOptions(RunOptions options) throws IOException {
    if (options.indexNodes() == 0) {
      return List.of();
    }
    var file = Files.createDirectories(options.folder()).resolve("coffer.conf");
    return List.of("--config", Files.writeString(file, SHORT_QUARANTINE).toString());
  }

  private static LocalCluster.Settings settings(RunOptions options) throws IOException {
    var root = checkout();
    var product = ProductCommand.of(root).small();
    var sabotage = System.getProperty("rig.sabotage", "");
    if (!sabotage.isEmpty()) {
      product = product.with("-javaagent:" + agent(root) + "=" + sabotage);
    }
    Optional<ProductCommand> before = Optional.empty();
    if (options.upgradeFrom().isPresent()) {
      var older = options.upgradeFrom().get().toAbsolutePath();
      before = Optional.of(ProductCommand.of(older).small());
    }
    var kinds = FaultKind.of(options.faults());
    var topology = new Topology(options.zones(), options.nodes(), options.drives());
    var disks =
        kinds.stream().anyMatch(FaultKind::usesImages)
            || (topology.isStandalone() && kinds.contains(FaultKind.CAN_FAIL));
    var folder = options.folder().resolve("cluster");
    if (kinds.contains(FaultKind.POWER_LOSS_AFTER_KILL)) {
      product = product.with(CrashAtFlush.option(agent(root), LocalCluster.lastFlush(folder)));
    }

    product = product.with(DriveFaults.jvmOptions(topology, kinds).toArray(String[]::new));
    var size = Integer.getInteger("rig.disk-mib", 16384);
    return new LocalCluster.Settings(
        topology,
        folder,
        product,
        before,
        disks && LocalCluster.diskObstacle(folder).isEmpty() ? size : 0,
        Map.of(),
        !System.getProperty("rig.namespaces", "true").equals("false"));
  }

  private static Path agent(Path root) throws IOException {
    var target = root.resolve("deploy/verify/rig/target");
    try (var jars = Files.newDirectoryStream(target, "rig-*-sabotage.jar")) {
      for (var jar : jars) {
        return jar;
      }
    }
    throw new IOException("no rig-*-sabotage.jar in " + target);
  }
}
