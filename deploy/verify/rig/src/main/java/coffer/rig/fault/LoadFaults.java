package coffer.rig.fault;

import coffer.lab.cluster.CpuShare;
import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.NodeId;
import coffer.rig.check.BusyPeriods;
import coffer.rig.check.Finding;
import coffer.rig.health.Strain;
import coffer.rig.health.StrainWatch;
import coffer.rig.workload.Crowd;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The faults that make nodes slow: too many clients, and too little CPU time. */
final class LoadFaults {
  /** The SDK's timeout for each of connecting, waiting for a response and reading it. */
  private static final Duration LAST_ANSWER_MAX = Duration.ofSeconds(90);

  /** The shell that starves a node outlasts the fault by no more than this. */
  private static final Duration STARVED_BEYOND_MAX = Duration.ofSeconds(30);

  private final Conduct conduct = new Conduct("a busy cluster slows down and stays up");
  private final List<BusyPeriods.Window> busy = new CopyOnWriteArrayList<>();
  private final LocalCluster cluster;
  private final Consumer<String> log;
  private volatile boolean onlySlow;

  LoadFaults(LocalCluster cluster, Consumer<String> log) {
    this.cluster = cluster;
    this.log = log;
  }

  void overload(Fault fault) throws IOException, InterruptedException {
    var subject = subject(fault);
    try (var crowd = new Crowd(cluster);
        var watch = new StrainWatch(cluster, nodes())) {
      conduct.countAccident();
      onlySlow = true;
      long from = System.nanoTime();
      crowd.start((int) fault.number("connections"));
      Thread.sleep(fault.number("ms"));
      if (!kills(fault)) {
        crowd.stop(LAST_ANSWER_MAX);
      }
      busy.add(new BusyPeriods.Window(from, System.nanoTime()));
      add(fault, requestOffences(crowd.outcomes()));
      add(fault, finish(watch).offencesWhenBusy());
      if (kills(fault)) {
        killAndLaunch(fault, subject);
        crowd.stop(LAST_ANSWER_MAX);
        if (crowd.outcomes().containsKey(Crowd.WRONG_BYTES)) {
          add(fault, List.of("a read returned " + Crowd.WRONG_BYTES));
        }
      }
      log.accept("the crowd's requests: " + crowd.outcomes());
    } finally {
      onlySlow = false;
    }
    awaitAll(fault);
  }

  /** Returns what is wrong with the outcomes of a crowd whose nodes all ran. */
  static List<String> requestOffences(Map<String, Integer> outcomes) {
    var errors = new HashMap<>(outcomes);
    errors.keySet().removeAll(List.of(Crowd.OK, Crowd.SLOW_DOWN));
    var offences = new ArrayList<String>();
    if (!errors.isEmpty()) {
      offences.add("other errors than SlowDown: " + errors);
    }
    if (!outcomes.containsKey(Crowd.OK)) {
      offences.add("no request succeeded");
    }
    return offences;
  }

  void starve(Fault fault) throws IOException, InterruptedException {
    var subject = subject(fault);
    // After a kill, the quorum then depends on the starved node.
    var one = nodes().get((nodes().indexOf(subject) + (kills(fault) ? 1 : 0)) % nodes().size());
    var starved = Boolean.parseBoolean(fault.parameter("all")) ? nodes() : List.of(one);
    var atMost = STARVED_BEYOND_MAX.plusMillis(2 * fault.number("ms"));
    var shares = new ArrayList<CpuShare>();
    try (var watch = new StrainWatch(cluster, nodes())) {
      for (var node : starved) {
        shares.add(cluster.starve(node, (int) fault.number("percent"), atMost));
      }
      log.accept("starved: " + starved);
      conduct.countAccident();
      onlySlow = true;
      Thread.sleep(fault.number("ms"));
      add(fault, finish(watch).offencesWhenSlow(0));
      if (!shares.stream().allMatch(CpuShare::holds)) {
        throw new NotInjectedException("the limit of a node's CPU time has ended early");
      }
      if (kills(fault)) {
        killAndLaunch(fault, subject);
      }
    } finally {
      onlySlow = false;
      for (var share : shares) {
        share.close();
      }
    }
    awaitAll(fault);
  }

  /** Kills a node, and starts it again while the others are still slow. */
  private void killAndLaunch(Fault fault, NodeId victim) throws IOException, InterruptedException {
    var others = nodes().stream().filter(node -> !node.equals(victim)).toList();
    onlySlow = false;
    try (var watch = new StrainWatch(cluster, others)) {
      cluster.kill(victim);
      log.accept(victim + " is killed");
      Thread.sleep(fault.number("ms") / 2);
      cluster.launch(victim);
      Thread.sleep(fault.number("ms") / 2);
      add(fault, finish(watch).offencesWhenSlow(1));
    }
  }

  /** Waits until all nodes serve. One that has ended would keep the next faults waiting. */
  private void awaitAll(Fault fault) throws IOException, InterruptedException {
    var ended = nodes().stream().filter(node -> !cluster.alive(node));
    add(fault, ended.map(node -> node + " does not run after the fault; see its log").toList());
    cluster.restart(nodes());
  }

  private static boolean kills(Fault fault) {
    return fault.kind() == FaultKind.OVERLOAD_KILL || fault.kind() == FaultKind.CPU_STARVED_KILL;
  }

  private NodeId subject(Fault fault) throws NotInjectedException {
    if (!Boolean.parseBoolean(fault.parameter("leader")) || cluster.nodesByZone().isStandalone()) {
      return fault.targets().getFirst();
    }
    return cluster.leader("region").orElseThrow(() -> new NotInjectedException("no leader known"));
  }

  private List<NodeId> nodes() {
    return cluster.nodesByZone().nodes();
  }

  private Strain finish(StrainWatch watch) throws IOException {
    var strain = watch.finish();
    log.accept(strain.toString());
    return strain;
  }

  private void add(Fault fault, List<String> offences) {
    conduct.add(fault.toString(), offences);
  }

  /** Whether nodes are slow but all run, which excuses no false alarm. For any thread. */
  boolean onlySlow() {
    return onlySlow;
  }

  /** Returns the periods of overload without a kill, by {@link System#nanoTime}. */
  List<BusyPeriods.Window> busyPeriods() {
    return List.copyOf(busy);
  }

  Finding finding() {
    return conduct.finding();
  }
}
