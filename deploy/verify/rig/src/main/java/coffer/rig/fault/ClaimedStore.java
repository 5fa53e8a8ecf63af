package coffer.rig.fault;

import coffer.lab.cluster.DriveId;
import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.MonitoringPage;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Steps;
import coffer.rig.health.Claim;
import coffer.rig.health.ClaimCheck;
import coffer.rig.health.Holdings;
import coffer.rig.health.Witnesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A local cluster, as the {@link ClaimCheck} looks at it and takes parts of it away. */
record ClaimedStore(
    LocalCluster cluster, Partitions partitions, FaultSchedule.Reader reader, Consumer<String> log)
    implements ClaimCheck.Store {
  /** The other nodes are cut off, which saves the time of a start. */
  private static final int KILLED_ONE_IN = 3;

  @Override
  public List<NodeId> nodes() {
    return cluster.nodesByZone().nodes();
  }

  @Override
  public Optional<Claim> claim(NodeId node) {
    try {
      return Optional.of(Claim.parse(MonitoringPage.STATUS.read(cluster.network().endpoint(node))));
    } catch (IOException silent) {
      return Optional.empty();
    }
  }

  @Override
  public Holdings holdings() {
    var topology = cluster.nodesByZone();
    var pieces = new HashMap<DriveId, List<String>>();
    var index = new HashSet<DriveId>();
    index.add(new DriveId(cluster.leader("region").orElse(nodes().getFirst()), 1));
    for (var node : nodes()) {
      for (var drive : topology.drivesOf(node)) {
        var folder = cluster.drives().disk(drive).data();
        if (Files.exists(folder)) {
          pieces.put(drive, Witnesses.pieceFiles(folder).stream().map(ClaimedStore::id).toList());
        }
        if (Files.exists(folder.resolve("mirror"))) {
          index.add(drive);
        }
      }
    }
    return new Holdings(topology, pieces, index);
  }

  private static String id(Path file) {
    var name = file.getFileName().toString();
    return name.substring(0, name.indexOf('.'));
  }

  @Override
  public List<String> readWithout(Holdings.Loss loss, RandomGenerator random)
      throws IOException, InterruptedException {
    // Only a standalone node runs without its data folder.
    var away =
        loss.drives().stream()
            .filter(drive -> drive.number() == 1 && !cluster.nodesByZone().isStandalone())
            .map(DriveId::node)
            .toList();
    var left = nodes().stream().filter(node -> !away.contains(node)).toList();
    if (left.isEmpty()) {
      return List.of("no node would be left");
    }
    var steps = new ArrayList<Steps.Step>();
    if (random.nextInt(KILLED_ONE_IN) == 0) {
      for (var node : away) {
        cluster.kill(node);
      }
    } else {
      steps.addAll(partitions.around(away));
    }
    for (var drive : loss.drives()) {
      if (left.contains(drive.node())) {
        // A running node could still read the files that it has open.
        cluster.kill(drive.node());
        steps.add(() -> cluster.drives().unplug(drive, false));
      }
    }
    var taken = Steps.apply(steps);
    try {
      cluster.restart(left);
      var failed =
          reader.readThrough(left.stream().map(cluster.network()::endpoint).toList(), loss.zones());
      log.accept(failed.isEmpty() ? "all objects were read" : "cannot read " + failed);
      return failed;
    } finally {
      taken.undo();
      cluster.restart(nodes());
    }
  }
}
