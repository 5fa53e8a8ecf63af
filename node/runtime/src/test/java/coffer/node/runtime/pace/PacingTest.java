package coffer.node.runtime.pace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The rates that follow from the latency of clients, in simulated time. */
final class PacingTest {
  private static final long MIB = SimulatedStore.MIB;

  /** Of the simulated clients, in medians. */
  private static final double P99 = 3.2;

  private final SimulatedStore store = new SimulatedStore();

  @Test
  void idleStoreRepairsAtTheCapAtOnce() throws InterruptedException {
    assertTrue(store.run(1).mibPerSecond() > 850);
    assertEquals(1024, store.run(40).mibPerSecond(), 5);
    assertEquals(1024, (double) store.repairing.speed(Work.REPAIR).actual() / MIB, 10);
    store.pass(10_000_000_000L);
    assertEquals(0, store.repairing.speed(Work.REPAIR).actual());
  }

  @Test
  void clientsOfAnotherNodeWaitAtMostTwiceAsLongHoweverLongItLasts() throws InterruptedException {
    store.requests = 5;
    store.latency = rate -> 1 + rate / 200;
    for (int minutes = 0; minutes < 10; minutes += 2) {
      var run = store.run(120);
      assertTrue(run.p99() < 2 * P99, run.toString());
      assertTrue(run.mibPerSecond() > 40, run.toString());
    }
  }

  @Test
  void workThatHarmsNobodyReachesTheCapBesideClients() throws InterruptedException {
    store.requests = 10;
    store.run(60);
    assertTrue(store.run(60).mibPerSecond() > 700);
  }

  @Test
  void arrivingClientsSlowItWithinASecondOrTwo() throws InterruptedException {
    store.latency = rate -> 1 + rate / 8;
    store.run(5);
    store.requests = 5;
    store.run(2);
    assertTrue(store.run(60).mibPerSecond() < 20);
    store.requests = 0;
    store.run(7);
    assertEquals(1024, store.run(1).mibPerSecond(), 30);
  }

  @Test
  void baselineFollowsTheClientsOwnLoadBothWays() throws InterruptedException {
    store.requests = 5;
    store.latency = rate -> 1 + rate / 200;
    store.run(60);
    store.latency = rate -> 10 * (1 + rate / 200);
    store.run(20);
    assertTrue(store.run(60).mibPerSecond() > 40, "not kept at the floor");
    store.latency = rate -> 1 + rate / 200;
    store.run(35);
    assertTrue(store.run(60).p99() < 2 * P99, "nor judged by the slower time");
  }

  @Test
  void scrubYieldsSoonerThanRepairUnlessItsPeriodIsInDanger() throws InterruptedException {
    store.requests = 5;
    store.latency = rate -> 1 + rate / 200;
    assertTrue(store.run(Work.SCRUB, 120, MIB / 4).p99() < 1.3 * P99);
    store.repairing.scrubNeeds("blobs", 200 * MIB);
    store.repairing.scrubNeeds("rows", 100 * MIB);
    assertTrue(store.run(Work.SCRUB, 10, MIB).mibPerSecond() > 295);
    store.repairing.scrubNeeds("blobs", Long.MAX_VALUE);
    assertEquals(512, store.run(Work.SCRUB, 10, MIB).mibPerSecond(), 5);
  }

  @Test
  void newLimitsApplyAtOnceAndTinyStepsCount() throws InterruptedException {
    store.run(1);
    var usual = PaceLimits.USUAL;
    store.repairing.limit(new PaceLimits(new Rates(MIB, MIB), usual.scrub(), usual.scrubPeriod()));
    assertEquals(1, store.run(20).mibPerSecond(), 0.05);
    assertEquals(32, store.run(Work.REPAIR, 20, 1).mibPerSecond() * MIB, 1);
  }

  @Test
  void nodeThatDoesNotReportLimitsTheRate() throws InterruptedException {
    store.peers = () -> CompletableFuture.completedStage(Map.of("b", new byte[0]));
    assertEquals(64, store.run(20).mibPerSecond(), 2);
  }

  @Test
  void nodeThatAnswersOnlyNowAndThenDoesNotLookIdle() throws InterruptedException {
    var calls = new AtomicInteger();
    store.peers =
        () ->
            CompletableFuture.completedStage(
                calls.getAndIncrement() % 3 == 0 ? Map.of("b", store.serving.report()) : Map.of());
    store.requests = 5;
    store.latency = rate -> 1 + rate / 8;
    store.run(10);
    assertTrue(store.run(60).mibPerSecond() < 30);
  }

  @Test
  void failingCallsNeitherStopTheWorkNorPassForIdleNodes() throws InterruptedException {
    store.peers =
        () -> {
          throw new IllegalStateException("closed");
        };
    assertEquals(64, store.run(20).mibPerSecond(), 2);
  }
}
