package coffer.rig.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.lab.cluster.NodeId;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class LogPositionsTest {
  private static final NodeId LEADER = new NodeId(1, 1);
  private static final NodeId VOTER = new NodeId(2, 1);
  private static final NodeId LISTENER = new NodeId(2, 2);

  private static String metrics(long position) {
    return "# TYPE coffer_index_position gauge\ncoffer_index_position{group=\"region\"} %d\n"
        .formatted(position);
  }

  @Test
  void mostAdvancedSurvivorDecidesWhatMustStay() {
    var positions = new LogPositions();
    positions.mark(1, Map.of(LEADER, metrics(10), VOTER, metrics(9), LISTENER, metrics(8)));
    assertEquals(OptionalLong.empty(), positions.appliedUntil("region", List.of(VOTER)));
    positions.mark(2, Map.of(LEADER, metrics(20), VOTER, metrics(15), LISTENER, metrics(20)));
    positions.mark(3, Map.of(LEADER, metrics(30), VOTER, metrics(15), LISTENER, metrics(25)));
    assertEquals(OptionalLong.of(1), positions.appliedUntil("region", List.of(VOTER)));
    assertEquals(OptionalLong.of(2), positions.appliedUntil("region", List.of(VOTER, LISTENER)));
    positions.note(LISTENER, metrics(30));
    assertEquals(OptionalLong.of(3), positions.appliedUntil("region", List.of(VOTER, LISTENER)));
    assertEquals(OptionalLong.empty(), positions.appliedUntil("region", List.of()));
    assertEquals(OptionalLong.empty(), positions.appliedUntil("zone/other", List.of(VOTER)));
  }
}
