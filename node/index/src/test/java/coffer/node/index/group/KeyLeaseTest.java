package coffer.node.index.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class KeyLeaseTest {
  private final List<CompletableFuture<Void>> asked = new ArrayList<>();
  private long term = 1;
  private long now;
  private final KeyLease lease =
      new KeyLease(
          () -> {
            asked.add(new CompletableFuture<>());
            return asked.getLast();
          },
          () -> term,
          () -> now);

  private void renew() {
    lease.renew();
    asked.getLast().complete(null);
  }

  @Test
  void steadyWritesRenewItWithoutWaiting() {
    assertFalse(lease.use());
    renew();
    assertTrue(lease.use());
    assertEquals(1, asked.size());

    now += KeyLease.RENEW_AFTER.toNanos();
    assertTrue(lease.use());
    assertTrue(lease.use());
    asked.getLast().complete(null);
    assertEquals(2, asked.size());
    now += KeyLease.LIFE.toNanos() - 1;
    assertTrue(lease.use());
  }

  @Test
  void lateAnswerAndFailureGiveNoTime() {
    lease.renew();
    now += KeyLease.LIFE.toNanos();
    asked.getLast().complete(null);
    assertFalse(lease.use());

    lease.renew();
    asked.getLast().completeExceptionally(new IllegalStateException("no leader"));
    assertFalse(lease.use());
  }

  @Test
  void questionOfAnEarlierTermDoesNotCount() {
    renew();
    lease.renew();
    term++;
    asked.getLast().complete(null);
    assertFalse(lease.use());
    assertFalse(lease.isOfThisTerm());
    renew();
    assertTrue(lease.use());
  }
}
