package coffer.node.index.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.decision.Decision;
import coffer.node.index.decision.GarbageDecisions;
import coffer.node.index.decision.MapView;
import coffer.node.index.record.Samples;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class RowExpiryTest {
  private final MapView view = new MapView();
  private Instant now = Samples.NOW;
  private long nanos;
  private final RowExpiry expiry = new RowExpiry(() -> now, () -> nanos);

  @BeforeEach
  void lead() {
    expiry.next(view, 1);
    pass(GarbageDecisions.REMEMBERED);
  }

  private void pass(Duration time) {
    now = now.plus(time);
    nanos += time.toNanos();
  }

  private void store(byte[] key) {
    view.apply(new Decision<>(new RowChanges().put(key, new byte[0]), true));
  }

  private void storeExpiry(Instant when, int number) {
    store(RowKeys.expiry(when, RowKeys.token(Samples.id(1), "token" + number)));
  }

  private void prune(long term) {
    view.apply(new Decision<>(expiry.next(view, term), true));
  }

  @Test
  void batchesFollowEachOtherUntilNothingIsDue() {
    for (int i = 0; i < 2 * RowExpiry.ROWS + 1; i++) {
      storeExpiry(Samples.NOW.plusMillis(i / 100), i);
    }
    storeExpiry(now.plusSeconds(1), -1);
    prune(1);
    assertTrue(expiry.isBehind());
    prune(1);
    assertTrue(expiry.isBehind());
    prune(1);
    assertFalse(expiry.isBehind());
    assertEquals(1, view.count(RowKeys.EXPIRY));
    pass(Duration.ofSeconds(1));
    prune(1);
    assertEquals(0, view.count(RowKeys.EXPIRY));
  }

  @Test
  void emptiedPartOfTheQueuesIsReadOnlyEveryHour() {
    prune(1);
    storeExpiry(Samples.NOW, 1);
    store(RowKeys.calls(Samples.NOW, new byte[16]));
    prune(1);
    assertEquals(2, view.count(RowKeys.EXPIRY) + view.count(RowKeys.CALLS));
    pass(Duration.ofHours(1));
    prune(1);
    assertEquals(0, view.count(RowKeys.EXPIRY) + view.count(RowKeys.CALLS));
  }

  @Test
  void batchThatWasNotAppliedComesAgain() {
    storeExpiry(Samples.NOW, 1);
    expiry.next(view, 1);
    expiry.forget();
    prune(1);
    assertEquals(0, view.count(RowKeys.EXPIRY));
  }

  @Test
  void newTermWaitsAndThenBeginsAtTheStart() {
    prune(1);
    storeExpiry(Samples.NOW, 1);
    prune(2);
    assertEquals(1, view.count(RowKeys.EXPIRY));
    pass(GarbageDecisions.REMEMBERED);
    prune(2);
    assertEquals(0, view.count(RowKeys.EXPIRY));
  }
}
