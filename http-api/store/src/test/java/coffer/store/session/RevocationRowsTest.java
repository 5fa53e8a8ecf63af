package coffer.store.session;

import static coffer.store.session.SessionScope.ALL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.ring.KeyRing;
import coffer.kms.ring.MemoryKeyRing;
import coffer.kms.service.MovableClock;
import coffer.policy.Principal;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RevocationRowsTest {
  private static final String ACCOUNT = "000000000000";
  private static final String OTHER = "111111111111";
  private static final Principal ANN = user("ann");
  private static final Principal BOB = user("bob");

  private final MemoryKeyRing ring = new MemoryKeyRing();
  private final MovableClock clock = new MovableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private boolean clocksAgree = true;
  private final RevocationRows rows = rowsOf(ring);

  private RevocationRows rowsOf(KeyRing keys) {
    return new RevocationRows(
        keys, clock, () -> Optional.of(clock.instant()).filter(_ -> clocksAgree));
  }

  private static Principal user(String name) {
    var arn = "arn:aws:iam::" + ACCOUNT + ":user/" + name;
    return new Principal(Principal.Type.USER, ACCOUNT, arn, name, name, List.of());
  }

  private long end(String account, String bucket, String principal) {
    return rows.add(new SessionScope(account, bucket, principal)).toCompletableFuture().join();
  }

  private boolean ended(long before, String bucket, Principal creator) {
    return rows.current().end(before, bucket, creator);
  }

  @Test
  void eachScopeEndsOnlyItsEarlierSessions() {
    long first = end(ACCOUNT, "a", ANN.arn());
    assertTrue(ended(0, "a", ANN));
    assertFalse(ended(0, "b", ANN) || ended(0, "a", BOB) || ended(first, "a", ANN));

    long second = end(ACCOUNT, "b", ALL);
    assertTrue(ended(first, "b", ANN) && ended(0, "b", BOB));
    assertFalse(ended(first, "a", ANN) || ended(second, "b", ANN));

    long third = end(ACCOUNT, ALL, BOB.arn());
    assertTrue(ended(second, "b", BOB) && ended(0, "c", BOB));
    assertFalse(ended(second, "b", ANN) || ended(third, "c", BOB));
  }

  @Test
  void clockThatGoesBackSparesNoSession() {
    long first = end(ACCOUNT, "a", ALL);
    clock.advance(Duration.ofDays(-400));
    long second = end(ACCOUNT, "a", ALL);

    assertTrue(ended(first, "a", ANN));
    assertFalse(ended(second, "a", ANN));
  }

  @Test
  void sessionsFromBeforeARestoreCanBeEnded() {
    end(ACCOUNT, "a", ALL);
    long lost = end(ACCOUNT, "b", ALL);
    clock.advance(Duration.ofSeconds(1));
    var restored = rowsOf(new MemoryKeyRing());
    restored.add(new SessionScope(ACCOUNT, "a", ALL)).toCompletableFuture().join();

    assertTrue(restored.current().end(lost, "a", ANN));
  }

  @Test
  void concurrentRevocationsGetDifferentNumbers() {
    ring.beforeNextWrite(() -> rowsOf(ring).add(new SessionScope(OTHER, "b", ALL)));
    long own = end(ACCOUNT, "a", ALL);

    assertEquals(clock.millis() + 1, own);
    assertTrue(ended(own - 1, "a", ANN) && ended(0, "b", ANN));
  }

  @Test
  void laterOwnerOfANameDoesNotUndoTheEarlierOne() {
    long first = end(OTHER, "a", ALL);
    end(ACCOUNT, "a", ALL);

    assertTrue(ended(first, "a", ANN));
  }

  @Test
  void forgottenScopeRevivesNothing() {
    long first = end(ACCOUNT, "a", ANN.arn());
    clock.advance(RevocationRows.KEPT.plusSeconds(1));
    clocksAgree = false;
    end(OTHER, "b", ALL);
    assertEquals(3, ring.scan("").size());

    clocksAgree = true;
    end(OTHER, "b", ALL);
    assertEquals(2, ring.scan("").size());
    assertTrue(ended(0, "a", ANN));
    assertFalse(ended(first, "a", ANN));
  }

  @Test
  void accountAtItsLimitHindersNoOther() {
    for (int bucket = 0; bucket < RevocationRows.OF_ACCOUNT_MAX; bucket++) {
      end(OTHER, "b" + bucket, ALL);
    }
    var refused = assertThrows(StoreException.class, () -> end(OTHER, "more", ALL));
    assertEquals(Failure.INVALID_REQUEST, refused.failure());
    assertFalse(ended(0, "a", ANN));

    end(OTHER, "b0", ALL);
    end(ACCOUNT, "a", ALL);
    clock.advance(RevocationRows.KEPT.plusSeconds(1));
    end(OTHER, "more", ALL);
  }

  @Test
  void otherChangesOfTheRingDecodeNoRevocation() {
    end(ACCOUNT, "a", ALL);
    var before = rows.current();
    ring.write(List.of(new KeyRing.Write("key/x", 0, new byte[1])));

    assertSame(before, rows.current());
  }

  @Test
  void nodeThatLacksIdentitiesEndsNothing() {
    ring.complete(false);

    var refused = assertThrows(StoreException.class, () -> end(ACCOUNT, ALL, ANN.arn()));
    assertEquals(Failure.UNAVAILABLE, refused.failure());
  }
}
