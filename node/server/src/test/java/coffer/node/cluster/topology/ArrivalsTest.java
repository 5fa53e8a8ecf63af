package coffer.node.cluster.topology;

import static coffer.node.peer.Member.State.ACTIVE;
import static coffer.node.peer.Member.State.JOINING;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.Member;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ArrivalsTest {
  private long nanos;
  private final Arrivals arrivals = new Arrivals(() -> nanos);

  private boolean waits(Member.State... states) {
    return arrivals.areExpected(
        Stream.of(states).map(state -> new Member("n", "z", "host", 1, "n", state, "")).toList());
  }

  @Test
  void waitEndsWithTheLastArrival() {
    assertTrue(waits(ACTIVE, ACTIVE, JOINING));
    assertFalse(waits(ACTIVE, ACTIVE, ACTIVE));
  }

  @Test
  void stuckNodeDelaysOnlyArrivalsAndOnlyBriefly() {
    assertTrue(waits(ACTIVE, ACTIVE, JOINING));
    nanos += Arrivals.WAIT_MAX.toNanos();
    assertFalse(waits(ACTIVE, ACTIVE, JOINING));
    assertFalse(waits(ACTIVE, JOINING));
  }
}
