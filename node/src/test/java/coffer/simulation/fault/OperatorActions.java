package coffer.simulation.fault;

import coffer.admin.AdminRoute;
import coffer.node.admin.storage.DecommissionRoutes;
import coffer.node.admin.storage.DriveAnswer;
import coffer.node.admin.storage.DriveRoutes;
import coffer.node.admin.storage.LayoutRoutes;
import coffer.node.index.IndexNode;
import coffer.simulation.client.BatchJob;
import coffer.simulation.cluster.SimulatedCluster;
import coffer.simulation.cluster.SimulatedNode;
import coffer.simulation.cluster.Time;
import coffer.simulation.machine.Device;
import coffer.simulation.machine.Network;
import coffer.simulation.scheduler.SimulatedProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/** What an operator does through the admin API, while other faults go on. */
final class OperatorActions {
  private static final Duration ACTION_MAX = Duration.ofMinutes(10);

  /** About as long as a job takes without faults. */
  private static final int JOB_MILLIS = 2_000;

  private static final int CHANGES_OF_MIND = 4;
  private static final List<String> CODES =
      List.of("off", "auto", "2+1", "2+2", "3+2", "4+2", "3+3");

  private OperatorActions() {}

  static void join(Injection fault) throws IOException {
    if (fault.cluster.nodes().size() <= fault.cluster.setup().nodes()) {
      fault.begin(fault.cluster.add(fault.random));
    }
  }

  static void addDrive(Injection fault) throws IOException {
    var node = fault.victim();
    if (node.host().devices().size() <= fault.cluster.setup().drivesMax()
        && fault.claim(node.host())) {
      var device = node.host().addDevice(SimulatedCluster.driveBytes(fault.random));
      fault.claim(device);
      fault.begin(device);
      putInService(node, device, DriveRoutes.ADD, new DriveRoutes.Add(device.folder().toString()));
    }
  }

  /** Drains a drive, and adds it again whether or not the drain has finished. */
  static void drain(Injection fault) {
    var node = fault.victim();
    var device = fault.anyOf(node.host().devices());
    var folder = device.folder().toString();
    if (fault.claim(node.host()) && fault.claim(device)) {
      if (succeeds(node, DriveRoutes.DRAIN, new DriveRoutes.Change(folder, false))) {
        fault.begin(device);
        fault.hold(node);
      }
      putInService(node, device, DriveRoutes.ADD, new DriveRoutes.Add(folder));
    }
  }

  /** Repeats a command until the drive serves. */
  static <I> void putInService(
      SimulatedNode node, Device device, AdminRoute<I, DriveAnswer> command, I input) {
    Time.require(
        "a drive can be put in service",
        ACTION_MAX,
        () ->
            node.admin(DriveRoutes.LIST, AdminRoute.NONE).getFirst().drives().stream()
                    .anyMatch(
                        drive ->
                            drive.folder().equals(device.folder().toString())
                                && drive.state().equals("serving"))
                ? List.of()
                : List.of(node.admin(command, input).toString()));
  }

  static void changeCode(Injection fault) {
    var code = fault.anyOf(CODES);
    if (applyCode(fault, code)) {
      fault.begin(code);
    }
  }

  /**
   * Takes back a change of the code, several times. Each return may give the nodes other shards of
   * the same code, while they still have those of earlier layouts.
   */
  static void changeCodeAndBack(Injection fault) {
    var wide = fault.anyOf(List.of("3+2", "4+2", "3+3"));
    if (fault.claim(CODES) && applyCode(fault, wide)) {
      fault.begin(wide);
      for (int change = 0; change < CHANGES_OF_MIND; change++) {
        Time.sleep(Duration.ofMillis(fault.random.nextInt(250 << fault.random.nextInt(6))));
        applyCode(fault, "2+1");
        applyCode(fault, wide);
      }
    }
  }

  static boolean applyCode(Injection fault, String code) {
    return succeeds(fault.cluster.any(), LayoutRoutes.APPLY, new LayoutRoutes.Apply(code));
  }

  /** Runs a job. Half of them lose the leader that works on them. */
  static Fault.Action job(BatchJob.Operation operation) {
    return fault -> {
      if (fault.claim(operation)) {
        var job = new BatchJob(fault.cluster, operation, fault.random.nextLong());
        var leader = fault.cluster.leader(fault.group()).filter(_ -> fault.random.nextBoolean());
        fault.begin(job);
        if (leader.isPresent() && fault.claim(leader.get())) {
          Time.sleep(Duration.ofMillis(fault.random.nextInt(JOB_MILLIS)));
          leader.get().cutPower();
          fault.hold(job);
          leader.get().start();
        }
        job.requireDone();
      }
    };
  }

  /**
   * Replaces two nodes by new ones during uploads, and switches the old ones off only afterwards.
   */
  static void replaceMachines(Injection fault) throws IOException {
    var nodes = new ArrayList<>(fault.cluster.nodes());
    Collections.shuffle(nodes, fault.random);
    var old = nodes.subList(0, 2);
    var replaced = new CompletableFuture<Void>();
    var uploads =
        Stream.of(old.getFirst(), fault.victim())
            .map(gateway -> fault.clients.upload(gateway, List.of(replaced)))
            .toArray(CompletableFuture<?>[]::new);
    fault.begin(old);
    for (var node : old) {
      var added = fault.cluster.add(fault.random, node.zone());
      Time.require("new nodes join", ACTION_MAX, added::absence);
      remove(fault, node);
    }
    // No other write may replace these objects before they are read.
    fault.clients.setPaused(true);
    replaced.complete(null);
    var ended = CompletableFuture.allOf(uploads);
    Time.require(
        "every request gets an answer",
        ACTION_MAX,
        () -> ended.isDone() ? List.of() : fault.clients.inProgress());
    old.forEach(SimulatedNode::kill);
  }

  static void decommission(Injection fault) {
    var node = fault.victim();
    if (claimForRemoval(fault, node, 1)) {
      fault.begin(node);
      remove(fault, node);
      awaitEnd(fault, node);
    }
  }

  /** Removes a node that is cut off or paused, and then lets it take requests by its old map. */
  static void removeAbsent(Injection fault) {
    var node = fault.victim();
    if (claimForRemoval(fault, node, 2)) {
      var process = node.host().process().filter(_ -> fault.random.nextBoolean());
      var cut = new Network.Cut(route -> route.touches(node.host()));
      var returned = new CompletableFuture<Void>();
      fault.clients.upload(fault.random.nextBoolean() ? node : fault.victim(), List.of(returned));
      fault.begin(node);
      fault.cluster.network().rules().add(cut);
      process.ifPresent(SimulatedProcess::pause);
      remove(fault, node);
      fault.cluster.network().rules().remove(cut);
      process.ifPresent(SimulatedProcess::resume);
      returned.complete(null);
      awaitEnd(fault, node);
    }
  }

  /** Leaves three nodes, and so many in the zone. A zone of two has no quorum without its voter. */
  private static boolean claimForRemoval(Injection fault, SimulatedNode node, int leftInZone) {
    var joined = fault.cluster.nodes().stream().filter(one -> !one.id().isEmpty()).toList();
    return joined.size() > 3
        && joined.stream().filter(one -> one.zone().equals(node.zone())).count() > leftInZone
        && node.serves()
        && fault.claim(node)
        && fault.claim(node.host());
  }

  private static void remove(Injection fault, SimulatedNode node) {
    Time.retry(
        "a decommission finishes",
        ACTION_MAX,
        () -> {
          var other =
              fault.anyOf(fault.cluster.nodes().stream().filter(one -> one != node).toList());
          if (!other.ask(
              process ->
                  process
                      .get(IndexNode.class)
                      .lacksMember(node.id())
                      .toCompletableFuture()
                      .join())) {
            IndexActions.relieve(fault, node, other);
            if (!succeeds(
                other, DecommissionRoutes.START, new DecommissionRoutes.Subject(node.id()))) {
              // The chosen code may need this node.
              other.admin(LayoutRoutes.APPLY, new LayoutRoutes.Apply("auto"));
            }
            other.admin(DecommissionRoutes.FINISH, new DecommissionRoutes.Finish(node.id(), false));
          }
          return node;
        });
    fault.cluster.forget(node);
  }

  private static void awaitEnd(Injection fault, SimulatedNode removed) {
    Time.require(
        "a removed node stops serving",
        Duration.ofMinutes(4),
        () -> {
          fault.clients.sendAny(removed);
          return removed.serves() ? List.of(removed + " serves") : List.of();
        });
    removed.kill();
  }

  static <I> boolean succeeds(SimulatedNode node, AdminRoute<I, ?> command, I input) {
    try {
      return !node.admin(command, input).isEmpty();
    } catch (CompletionException refused) {
      return false;
    }
  }
}
