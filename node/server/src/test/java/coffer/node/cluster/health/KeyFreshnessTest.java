package coffer.node.cluster.health;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.report.LatestKeyChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class KeyFreshnessTest {
  private long now;
  private long applied = 10;
  private boolean replicating = true;
  private final List<Runnable> polls = new ArrayList<>();
  private final KeyFreshness keys = new KeyFreshness(() -> applied, () -> now, polls::add);

  private void pass(int seconds, Runnable eachTick) {
    for (long left = Duration.ofSeconds(seconds).dividedBy(ProgressWatch.TICK); left > 0; left--) {
      now += ProgressWatch.TICK.toNanos();
      keys.tick(replicating);
      eachTick.run();
      var due = List.copyOf(polls);
      polls.clear();
      due.forEach(Runnable::run);
    }
  }

  private void hear(long index) {
    keys.learn(new LatestKeyChange(index, 0), now);
  }

  private CompletableFuture<Boolean> request() {
    return keys.awaitFresh().toCompletableFuture();
  }

  @Test
  void busyNodeThatAlwaysTrailsDelaysRequestsButRefusesNone() {
    var requests = new ArrayList<CompletableFuture<Boolean>>();
    pass(
        60,
        () -> {
          // Eight seconds behind.
          hear(++applied + 16);
          assertFalse(keys.isFresh() || keys.isOutdated());
          requests.add(request());
        });
    assertTrue(requests.subList(0, 100).stream().allMatch(CompletableFuture::resultNow));
    assertFalse(requests.getLast().isDone());
  }

  @Test
  void nodeWithoutTheLogServesUntilAKeyChangesAndAgainWhenItHasTheChange() {
    replicating = false;
    pass(30, () -> hear(10));
    assertTrue(keys.isFresh());

    hear(11);
    hear(10);
    assertFalse(keys.isFresh());
    assertFalse(request().resultNow());

    applied = 11;
    assertTrue(keys.isFresh());
    assertFalse(keys.isOutdated());
  }

  @Test
  void nodeThatAppliesNothingRefusesAfterTheWait() {
    hear(11);
    var waiting = request();
    pass(11, () -> hear(11));
    assertFalse(waiting.resultNow());
    assertTrue(keys.isOutdated());
  }

  @Test
  void changeTravelsThroughANodeThatLacksItAndDiesOutInACutOffZone() {
    var neighbour = new KeyFreshness(() -> 10, () -> now, polls::add);
    neighbour.learn(new LatestKeyChange(11, 0));
    Runnable exchange =
        () -> {
          neighbour.latest().ifPresent(keys::learn);
          keys.latest().ifPresent(neighbour::learn);
        };
    pass(9, exchange);
    assertFalse(keys.isFresh());
    pass(1, exchange);
    assertTrue(keys.isFresh());
  }

  @Test
  void afterAPauseOnlyANewAnswerCounts() {
    hear(10);
    long askedBefore = now;
    now += Duration.ofMinutes(1).toNanos();
    assertFalse(keys.isFresh());
    var waiting = request();
    pass(1, () -> keys.learn(new LatestKeyChange(10, 0), askedBefore));
    pass(1, () -> hear(11));
    assertFalse(waiting.isDone());
    pass(1, () -> applied = 11);
    assertTrue(waiting.resultNow());
  }

  @Test
  void nodeThatStartsInACutOffZoneServesAfterAMoment() {
    var waiting = request();
    assertFalse(waiting.isDone());
    pass(3, () -> {});
    assertTrue(waiting.resultNow());
    assertTrue(keys.isFresh());
  }

  @Test
  void electionFailsNoCallButALastingSilenceDoes() {
    pass(60, () -> hear(10));
    pass(14, () -> {});
    assertTrue(keys.isConfirmed());
    pass(2, () -> {});
    assertFalse(keys.isConfirmed());
    var waiting = keys.awaitConfirmed().toCompletableFuture();
    pass(8, () -> {});
    pass(1, () -> hear(10));
    assertTrue(waiting.resultNow());

    pass(30, () -> {});
    assertFalse(keys.awaitConfirmed().toCompletableFuture().resultNow());
  }

  @Test
  void neitherAStartNorAChangeThatIsLackingConfirmsTheKeys() {
    var waiting = keys.awaitConfirmed().toCompletableFuture();
    assertFalse(waiting.isDone());
    pass(10, () -> hear(11));
    assertFalse(waiting.resultNow());
    pass(1, () -> applied = 11);
    assertTrue(keys.isConfirmed());
  }

  @Test
  void nodesOfACutOffZoneDoNotConfirmEachOther() {
    var neighbour = new KeyFreshness(() -> 10, () -> now, polls::add);
    neighbour.learn(new LatestKeyChange(10, 0));
    Runnable exchange =
        () -> {
          neighbour.latest().ifPresent(keys::learn);
          keys.latest().ifPresent(neighbour::learn);
        };
    pass(1, exchange);
    assertTrue(keys.isConfirmed());
    pass(14, exchange);
    assertFalse(keys.isConfirmed());
  }
}
