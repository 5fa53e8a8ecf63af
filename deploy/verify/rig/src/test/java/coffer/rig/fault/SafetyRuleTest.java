package coffer.rig.fault;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SafetyRuleTest {
  private static final List<Fault> KILLED = List.of(fault(FaultKind.KILL, 1));

  private static Fault fault(FaultKind kind, int node) {
    return new Fault(
        kind, List.of(new NodeId(1, node)), Duration.ZERO, Duration.ofSeconds(1), Map.of());
  }

  @Test
  void nodeThatIsDownIsNeitherPausedNorRestarted() {
    var rule = new SafetyRule(new Topology(1, 3));
    assertFalse(rule.permits(KILLED, fault(FaultKind.PAUSE, 1)));
    assertFalse(rule.permits(KILLED, fault(FaultKind.RESTART, 1)));
    assertTrue(rule.permits(KILLED, fault(FaultKind.ISOLATE, 1)));
  }
}
