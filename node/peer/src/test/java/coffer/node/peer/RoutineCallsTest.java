package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class RoutineCallsTest {
  private static final int TURNS = RoutineCalls.TURNS;

  private List<Member> others = List.of(PeerNode.member("b", 1000));
  private boolean linked = true;

  private final RoutineCalls routine = new RoutineCalls(_ -> linked);

  private int dueIn(int turns) {
    int due = 0;
    for (int turn = 0; turn < turns; turn++) {

      due += routine.areDue(others) ? 1 : 0;
    }
    return due;
  }

  @BeforeEach
  void everyTurnIsDueAfterAStart() {
    assertEquals(TURNS, dueIn(TURNS));
  }

  @Test
  void callsAreRareWhileAllNodesAreLinked() {
    assertEquals(3, dueIn(3 * TURNS));
  }

  @Test
  void everyTurnIsDueWhileANodeIsUnlinkedAndForAWhileAfter() {
    linked = false;
    assertEquals(2 * TURNS, dueIn(2 * TURNS));
    linked = true;
    assertEquals(TURNS, dueIn(TURNS));
    assertEquals(1, dueIn(TURNS));
  }

  @Test
  void everyTurnIsDueAfterANodeHasMoved() {
    others = List.of(PeerNode.member("b", 2000));
    assertEquals(TURNS, dueIn(TURNS));
  }
}
