package coffer.node.runtime.pace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What windows of requests say about background work. */
final class BaselineTest {
  private static final long MS = 1_000_000;

  private final Baseline baseline = new Baseline();

  private static Latencies requests(int kind, int count, long millis) {
    return Latencies.of(cell -> cell == Latencies.cell(kind, millis * MS) ? count : 0);
  }

  private static Latencies reads(int count, long millis) {
    return requests(Latencies.READ, count, millis);
  }

  private void learn(Latencies requests) {
    assertEquals(new Headroom.Unmeasured(), baseline.judge(new Load(requests, 0, 0)));
    assertEquals(new Headroom.Slowdown(1), baseline.judge(new Load(requests, 0, 0)));
  }

  private Headroom beside(Latencies requests) {
    return baseline.judge(new Load(requests, 0, 1));
  }

  @Test
  void slowTailCountsThoughTheMedianStays() {
    learn(reads(1000, 2));
    assertEquals(new Headroom.Slowdown(1), beside(reads(995, 2).plus(reads(5, 50))));
    assertEquals(new Headroom.Slowdown(2), beside(reads(980, 2).plus(reads(20, 50))));
  }

  @Test
  void largeUploadsAreComparedWithTheirLike() {
    int large = Latencies.upload(64 << 20);
    learn(reads(1000, 2).plus(requests(large, 2, 900)));
    assertEquals(new Headroom.Slowdown(1), beside(reads(10, 2).plus(requests(large, 20, 900))));
    assertEquals(new Headroom.Slowdown(2), beside(requests(large, 20, 1800)));
    assertEquals(new Headroom.Unmeasured(), beside(requests(Latencies.upload(1 << 20), 20, 9)));
  }

  @Test
  void nothingIsLearntWhileAnyNodeWorksAboveItsFloor() {
    learn(reads(100, 2));
    for (int window = 0; window < 90; window++) {
      assertEquals(new Headroom.Slowdown(2), beside(reads(100, 4)));
    }
    assertEquals(new Headroom.Unmeasured(), beside(reads(100, 4)), "too old");
  }

  @Test
  void longTransferIsNoIdleness() {
    for (int window = 0; window < 10; window++) {
      assertEquals(new Headroom.Unmeasured(), baseline.judge(new Load(Latencies.NONE, 1 << 26, 0)));
    }
  }

  @Test
  void reportSurvivesTheWireAndARestart() {
    var sent = reads(7, 0).plus(requests(Latencies.upload(Long.MAX_VALUE), 3, 1_000_000_000));
    var load = Load.decode(new Load(sent, 5, 6).encoded()).orElseThrow();
    assertEquals(
        List.of(7L, 3L, 5L, 6L),
        List.of(
            load.requests().count(Latencies.READ),
            load.requests().count(Latencies.KINDS - 1),
            load.trafficBytes(),
            load.hastySteps()));
    assertEquals(0, Load.NONE.since(load).requests().count());
  }
}
