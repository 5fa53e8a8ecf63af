package coffer.simulation.fault;

import coffer.simulation.cluster.SimulatedNode;
import coffer.simulation.cluster.Time;
import coffer.simulation.scheduler.SimulatedProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Faults of a node's process or machine. */
final class ProcessFaults {
  private ProcessFaults() {}

  private interface Ending {
    void end(SimulatedNode node) throws IOException;
  }

  static void kill(Injection fault) throws IOException {
    takeDown(fault, List.of(fault.victim()), SimulatedNode::kill);
  }

  static void cutPower(Injection fault) throws IOException {
    takeDown(fault, List.of(fault.victim()), SimulatedNode::cutPower);
  }

  static void cutPowerOfAll(Injection fault) throws IOException {
    takeDown(fault, fault.cluster.nodes(), SimulatedNode::cutPower);
  }

  static void restart(Injection fault) throws IOException {
    takeDown(fault, List.of(fault.victim()), SimulatedNode::stop);
  }

  /** Cuts the power while a node recovers from a kill, and relies on what it finds in the cache. */
  static void crashAtStart(Injection fault) throws IOException {
    takeDown(
        fault,
        List.of(fault.victim()),
        node -> {
          node.kill();
          node.start();
          Time.sleep(Duration.ofMillis(fault.random.nextInt(1_000)));
          node.cutPower();
        });
  }

  private static void takeDown(Injection fault, List<SimulatedNode> wanted, Ending ending)
      throws IOException {
    var nodes = wanted.stream().filter(fault::claim).toList();
    if (!nodes.isEmpty()) {
      fault.begin(nodes.size() == 1 ? nodes.getFirst() : nodes);
      for (var node : nodes) {
        ending.end(node);
      }
      fault.hold(nodes);
      for (var node : nodes) {
        node.start();
        Time.sleep(Duration.ofMillis(fault.random.nextInt(2_000)));
      }
    }
  }

  static void pause(Injection fault) {
    disturb(fault, SimulatedProcess::pause, SimulatedProcess::resume);
  }

  /** Sets a wall clock forward or back by between a second and three days, and then corrects it. */
  static void jumpClock(Injection fault) {
    var jump =
        Duration.ofSeconds((fault.random.nextBoolean() ? 1L : -1L) << fault.random.nextInt(19));
    disturb(
        fault, process -> process.shiftClock(jump), process -> process.shiftClock(jump.negated()));
  }

  private static void disturb(
      Injection fault, Consumer<SimulatedProcess> begin, Consumer<SimulatedProcess> end) {
    var node = fault.victim();
    var process = node.host().process();
    if (process.isPresent()) {
      fault.begin(node);
      begin.accept(process.get());
      fault.hold(node);
      end.accept(process.get());
    }
  }
}
