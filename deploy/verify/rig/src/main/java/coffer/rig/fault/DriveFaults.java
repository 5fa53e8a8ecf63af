package coffer.rig.fault;

import coffer.lab.cluster.BitRot;
import coffer.lab.cluster.DriveId;
import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.NodeDrives;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.NodeNetwork.Undo;
import coffer.lab.cluster.Operator;
import coffer.lab.cluster.Reason;
import coffer.lab.cluster.RootClient;
import coffer.lab.cluster.Topology;
import coffer.rig.check.Finding;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The faults of single drives and the changes of the layout. Each runs from its beginning to its
 * end, so that a crash can hit the rebuild or conversion that it has caused.
 */
public final class DriveFaults {

  private static final Duration OUT = Duration.ofSeconds(15);
  private static final long CRASH_MS_MAX = 4000;

  /** A blob of the length that is coded, and one that is copied. */
  private static final List<Integer> OBJECT_BYTES = List.of(5 << 20, 64 << 10);

  private static final int ATTEMPTS = 30;

  private final LocalCluster cluster;
  private final NodeDrives drives;
  private final Operator operator;
  private final Consumer<String> log;
  private final Conduct conduct =
      new Conduct("a node goes on without a drive, and leaves it alone");

  DriveFaults(LocalCluster cluster, Consumer<String> log) {
    this.cluster = cluster;
    this.drives = cluster.drives();
    this.operator = new Operator(cluster);
    this.log = log;
  }

  /** Returns JVM options with which nodes do within a run what otherwise waits for minutes. */
  public static List<String> jvmOptions(Topology topology, List<FaultKind> kinds) {
    var options = new ArrayList<String>();
    if (topology.drives() > 1) {
      options.addAll(List.of("-Dcoffer.repair.quiet.ms=5000", "-Dcoffer.drive.hung.ms=12000"));
    }
    if (kinds.contains(FaultKind.NODE_OUT)) {
      options.add("-Dcoffer.out.after.ms=" + OUT.toMillis());
    }
    return options;
  }

  Finding finding() {
    return conduct.finding();
  }

  void gone(Fault fault) throws IOException, InterruptedException {
    try {
      during(fault, drives.unplug(drive(fault), random(fault).nextBoolean()));
    } catch (NodeDrives.WrongWriteException written) {
      conduct.add(fault.toString(), List.of(Reason.of(written)));
    }
  }

  void hung(Fault fault) throws IOException, InterruptedException {
    during(fault, drives.disk(drive(fault)).freeze());
  }

  void full(Fault fault) throws IOException, InterruptedException {
    during(fault, drives.disk(drive(fault)).fill());
  }

  void lost(Fault fault) throws IOException, InterruptedException {
    drives.erase(drive(fault));
    during(fault, () -> operator.replace(drive(fault)));
    crash(fault, drive(fault).node());
  }

  void damaged(Fault fault) throws IOException, InterruptedException {
    var chunks = drives.disk(drive(fault)).data().resolve("chunks");
    var damage = BitRot.flip(chunks, "blob", 4, fault.number("seed"));
    log.accept(
        drive(fault)
            + ": "
            + damage.orElseThrow(() -> new NotInjectedException("the drive has no file yet")));
    // Damage that nobody has found would add to the next fault.
    if (!cluster.awaitScrubbed(Duration.ofMinutes(5))) {
      throw new IOException("no scrub has ended within 5 minutes of the damage");
    }
  }

  void swapped(Fault fault) throws IOException, InterruptedException {
    var one = drive(fault);
    var other = new DriveId(fault.targets().getLast(), one.number());
    stop(fault.targets());
    var before = List.of(listing(one), listing(other));
    drives.swap(one, other);
    try {
      cluster.restart(fault.targets());
      during(fault, () -> {});
    } catch (IOException refused) {
      conduct.add(fault.toString(), List.of("it does not start: " + Reason.of(refused)));
    } finally {
      stop(fault.targets());
      drives.swap(one, other);
    }
    var written =
        Stream.concat(
            listing(one).changedSince(before.get(0)).stream(),
            listing(other).changedSince(before.get(1)).stream());
    conduct.add(
        fault.toString(),
        written.limit(5).map(file -> "another node's drive has changed: " + file).toList());
    cluster.restart(fault.targets());
  }

  void recode(Fault fault) throws IOException, InterruptedException {
    var node = drive(fault).node();
    for (var code : List.of(random(fault).nextBoolean() ? "off" : otherCode(), "auto")) {
      log.accept(operator.run(node, "layout", "apply", "--code", code));
      crash(fault, node);
      Thread.sleep(fault.number("ms"));
    }
  }

  /** One that fits the topology, and is not its own choice. */
  private String otherCode() {
    var topology = cluster.nodesByZone();
    return topology.isStandalone() ? "2+" + Math.min(2, topology.drives() - 2) : "3+3";
  }

  void nodeOut(Fault fault) throws IOException, InterruptedException {
    var node = fault.targets().getFirst();
    cluster.kill(node);
    Thread.sleep(OUT.plusMillis(fault.number("ms")));
    cluster.restart(node);
    crash(fault, fault.targets().getLast());
  }

  /** Lets a fault last, and checks that the node stores and serves objects at its end. */
  private void during(Fault fault, Undo end) throws IOException, InterruptedException {
    conduct.countAccident();
    try {
      Thread.sleep(fault.number("ms"));
      var node = drive(fault).node();
      var refusal = refusal(node);
      for (int attempt = 1; refusal.isPresent() && attempt < ATTEMPTS; attempt++) {
        Thread.sleep(Duration.ofSeconds(1));
        refusal = refusal(node);
      }
      conduct.add(fault.toString(), refusal.stream().toList());
    } finally {
      end.undo();
    }
  }

  private Optional<String> refusal(NodeId node) {
    var client = new RootClient(List.of(cluster.network().endpoint(node)), cluster.credentials());
    try {
      // Refused if the bucket exists, and otherwise the objects are refused too.
      client.s3("PUT", "/rig-drives", "");
      for (int bytes : OBJECT_BYTES) {
        var body = "x".repeat(bytes);
        var put = client.s3("PUT", "/rig-drives/" + bytes, body);
        var answer = put.failed() ? put : client.s3("GET", "/rig-drives/" + bytes, "");
        if (!answer.body().equals(body)) {
          return Optional.of(
              "%s answers %d for an object of %d bytes".formatted(node, answer.status(), bytes));
        }
      }
      return Optional.empty();
    } catch (IOException silent) {
      return Optional.of(node + " does not answer: " + Reason.of(silent));
    }
  }

  /** Interrupts the work that a node has just begun, if the fault says so. */
  private void crash(Fault fault, NodeId node) throws IOException, InterruptedException {
    var how = fault.parameter("crash");
    if (how.equals("none")) {
      return;
    }
    Thread.sleep(random(fault).nextLong(CRASH_MS_MAX));
    if (how.equals("power") && cluster.disksAreBounded()) {
      log.accept(node + " loses power");
      operator.cutPower(List.of(node));
    } else {
      log.accept(node + " is killed");
      cluster.kill(node);
    }
    cluster.restart(node);
  }

  private void stop(List<NodeId> nodes) throws InterruptedException {
    for (var node : nodes) {
      cluster.terminate(node);
    }
  }

  private FolderListing listing(DriveId drive) throws IOException {
    return FolderListing.of(drives.disk(drive).data());
  }

  private static DriveId drive(Fault fault) {
    return new DriveId(fault.targets().getFirst(), (int) fault.number("drive"));
  }

  private static SplittableRandom random(Fault fault) {
    return new SplittableRandom(fault.number("seed"));
  }
}
