package coffer.rig.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class FaultTallyTest {
  @Test
  void eachKindNeedsAllItsTurns() {
    var tally = new FaultTally(List.of(FaultKind.KILL, FaultKind.PAUSE, FaultKind.WIPE), 2);
    tally.injected(FaultKind.KILL);
    tally.injected(FaultKind.KILL);
    tally.injected(FaultKind.PAUSE);
    tally.leftOut(FaultKind.PAUSE, "not healthy");
    assertEquals(
        Map.of("pause", "after 1 of 2: not healthy", "wipe", "had no turn"), tally.notInjected());
  }
}
