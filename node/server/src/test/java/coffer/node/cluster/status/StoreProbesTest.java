package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.cluster.tolerance.Safeguards;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StoreProbesTest {
  private final ReportingNodes cluster = new ReportingNodes();

  private void assertAnswers(boolean readable, boolean writable, boolean mayStop) {
    var status = cluster.status();
    assertEquals(
        List.of(readable, writable, mayStop, mayStop),
        List.of(
            StoreProbes.readable(status),
            StoreProbes.writable(status),
            StoreProbes.mayStop(status, "b"),
            StoreProbes.mayRestart(status, "b")));
  }

  @Test
  void answersFollowTheQuorum() {
    assertAnswers(true, true, true);
    cluster.node("c").down = true;
    assertAnswers(true, true, false);
    cluster.node("a").down = true;
    assertAnswers(false, false, false);
  }

  @Test
  void refusedWritesLeaveReads() {
    cluster.safeguards = Safeguards.ofCluster(2);
    cluster.node("c").down = true;
    assertAnswers(true, false, false);
  }

  @Test
  void fullDiskStopsNoTraffic() {
    cluster.node("b").full = true;
    assertAnswers(true, true, true);
  }
}
