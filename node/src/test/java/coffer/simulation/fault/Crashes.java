package coffer.simulation.fault;

import coffer.simulation.cluster.CrashPoint;
import coffer.simulation.cluster.SimulatedNode;
import coffer.simulation.cluster.Time;
import coffer.simulation.machine.Host;
import coffer.simulation.scheduler.SimulatedProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Crashes nodes at some steps of an operation, until it is closed. Their service managers start
 * them again.
 */
final class Crashes implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Crashes.class);
  private static final int CRASHES_PER_POINT = 2;

  private final Injection fault;
  private final List<CrashPoint> points;
  private final SimulatedProcess operator = SimulatedProcess.current();
  private final Consumer<CrashPoint> watcher = this::reached;
  private final int stepsPerCrash;
  private final List<CrashPoint> crashed = new ArrayList<>();

  private Crashes(Injection fault, CrashPoint.Operation operation) {
    this.fault = fault;
    // The first steps would use up all crashes, if every point could have them.
    points =
        Stream.of(CrashPoint.values())
            .filter(point -> point.operation() == operation && fault.random.nextInt(3) == 0)
            .toList();
    stepsPerCrash = 1 + fault.random.nextInt(3);
  }

  /** Runs an action, which must outlast the crashes. */
  static void during(Injection fault, CrashPoint.Operation operation, Runnable action) {
    try (var crashes = new Crashes(fault, operation)) {
      fault.cluster.watchers().add(crashes.watcher);
      action.run();
    }
  }

  private void reached(CrashPoint point) {
    if (!points.contains(point)
        || Collections.frequency(crashed, point) == CRASHES_PER_POINT
        || fault.random.nextInt(stepsPerCrash) > 0) {
      return;
    }
    crashed.add(point);
    fault.checks.coverage().reached(point.label());
    var victims = victims(Host.current());
    boolean atOnce = victims.isEmpty() || fault.random.nextBoolean();
    LOG.info("{}: {} lose power {}", point.label(), victims, atOnce ? "now" : "soon");
    operator.spawnAfter(
        atOnce ? 0 : fault.random.nextLong(longestDelay().toNanos()),
        () -> {
          for (var host : victims) {
            host.cutPower();
          }
        });
    if (atOnce) {
      Runtime.getRuntime().halt(1);
    }
  }

  /** Mostly the node at the step. If there are none, that node is killed but keeps its power. */
  private List<Host> victims(Host atStep) {
    var hosts = fault.cluster.nodes().stream().map(SimulatedNode::host).toList();
    return switch (fault.random.nextInt(8)) {
      case 0 -> hosts;
      case 1 -> List.of(fault.anyOf(hosts));
      case 2 -> List.of();
      default -> List.of(atStep);
    };
  }

  /** About as long as the calls and flushes that follow a step. */
  private Duration longestDelay() {
    return Duration.ofMillis(10 + 6L * fault.cluster.setup().latencyMillis());
  }

  @Override
  public void close() {
    fault.cluster.watchers().remove(watcher);
    Time.sleep(longestDelay());
  }
}
