package coffer.rig;

import coffer.lab.cluster.Topology;
import coffer.rig.fault.FaultKind;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The options of a run.
 *
 * @param duration of the load; with rounds, its limit
 * @param rounds turns of each kind of fault, after which the load ends; 0 for as many as fit
 * @param faults kinds of faults, or only {@code all} or {@code none}
 * @param nodes per zone
 * @param drives per node
 * @param rate limit of operations per second, for all clients together
 * @param events whether there are also buckets with rules, their receivers and a second site
 * @param indexNodes how many nodes hold the index of two further buckets; 0 for none
 * @param folder for the history, the verdict and the data of a local cluster
 * @param upgradeFrom a built checkout of an earlier version to start the nodes from
 * @param endpoints of an external cluster; empty to start a local one
 */
record RunOptions(
    long seed,
    Duration duration,
    int rounds,
    List<String> faults,
    int zones,
    int nodes,
    int drives,
    int clients,
    int rate,
    boolean events,
    int indexNodes,
    Path folder,
    Optional<Path> upgradeFrom,
    List<URI> endpoints,
    List<String> zoneNames,
    List<Path> dataFolders,
    String accessKey,
    String secretKey) {

  private static final Duration TURN_MAX = Duration.ofMinutes(5);

  public RunOptions {
    faults = List.copyOf(faults);
    endpoints = List.copyOf(endpoints);
    zoneNames = List.copyOf(zoneNames);
    dataFolders = List.copyOf(dataFolders);
    if (events && (!endpoints.isEmpty() || upgradeFrom.isPresent())) {
      throw new IllegalArgumentException("--events needs a local cluster of this version");
    }
    if (events && !FaultKind.of(faults).stream().allMatch(FaultKind::keepsAllWrites)) {
      throw new IllegalArgumentException("--events cannot be checked after a lost quorum");
    }
    if (!List.of(0, 3, 5).contains(indexNodes) || indexNodes > zones * nodes) {
      throw new IllegalArgumentException("--index-nodes is 3 or 5, and needs as many nodes");
    }
    if (indexNodes > 0 && (!endpoints.isEmpty() || upgradeFrom.isPresent())) {
      throw new IllegalArgumentException("--index-nodes needs a local cluster of this version");
    }
    if (indexNodes > 0 && !FaultKind.of(faults).stream().allMatch(FaultKind::keepsAllWrites)) {
      throw new IllegalArgumentException("--index-nodes cannot be checked after a lost quorum");
    }
  }

  @Override
  public String toString() {
    return "seed "
        + seed
        + ", "
        + length()
        + ", faults "
        + faults
        + (events ? ", events" : "")
        + (indexNodes > 0 ? ", " + indexNodes + " index nodes" : "");
  }

  /** Describes how long the load lasts. */
  String length() {
    return rounds == 0 ? duration.toString() : rounds + (rounds == 1 ? " round" : " rounds");
  }

  /** Returns the limit of the load in a run of rounds, which is reached only if faults hang. */
  static Duration limitOf(int rounds, List<String> faults) {
    return TURN_MAX.multipliedBy((long) rounds * Math.max(1, FaultKind.of(faults).size()));
  }

  /** Creates the options of a run on a local cluster of this checkout. */
  static RunOptions ofStarted(
      long seed,
      Duration duration,
      List<String> faults,
      Topology topology,
      int clients,
      int rate,
      Path folder) {
    return ofStarted(seed, duration, 0, faults, topology, clients, rate, false, folder);
  }

  /** The same for a run that may have rounds and events. */
  static RunOptions ofStarted(
      long seed,
      Duration duration,
      int rounds,
      List<String> faults,
      Topology topology,
      int clients,
      int rate,
      boolean events,
      Path folder) {
    return new RunOptions(
        seed,
        duration,
        rounds,
        faults,
        topology.zones(),
        topology.nodesPerZone(),
        topology.drives(),
        clients,
        rate,
        events,
        0,
        folder.toAbsolutePath(),
        Optional.empty(),
        List.of(),
        List.of(),
        List.of(),
        "",
        "");
  }
}
