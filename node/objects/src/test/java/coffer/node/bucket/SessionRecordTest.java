package coffer.node.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.service.MovableClock;
import coffer.store.session.Session;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

final class SessionRecordTest {
  private final MovableClock clock = new MovableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final Semaphore room = new Semaphore(3);
  private final SessionRecord record = new SessionRecord(room);

  private void add(SessionRecord to, String id, String user) {
    to.add(SampleSession.of(id, user, clock), clock.millis());
  }

  private List<String> ids(SessionRecord of) {
    return of.page(0, clock.millis()).sessions().stream().map(Session::accessKeyId).toList();
  }

  private boolean omits(SessionRecord of) {
    return of.page(0, clock.millis()).omits();
  }

  @Test
  void busiestPrincipalLosesItsOldest() {
    add(record, "a1", "ann");
    List.of("b1", "b2").forEach(id -> add(record, id, "bob"));
    assertFalse(omits(record));

    List.of("b3", "b4").forEach(id -> add(record, id, "bob"));
    assertEquals(List.of("a1", "b3", "b4"), ids(record));
    add(record, "c1", "cy");
    assertEquals(List.of("a1", "b4", "c1"), ids(record));
    assertTrue(omits(record));

    clock.advance(Session.LIFETIME);
    assertEquals(List.of(), ids(record));
    assertFalse(omits(record));
  }

  @Test
  void expiredSessionMakesRoomWithoutAGap() {
    add(record, "a1", "ann");
    clock.advance(Session.LIFETIME);
    List.of("b1", "b2", "b3").forEach(id -> add(record, id, "bob"));

    assertEquals(List.of("b1", "b2", "b3"), ids(record));
    assertFalse(omits(record));
  }

  @Test
  void recordsOfANodeShareItsRoom() {
    List.of("a1", "a2", "a3", "a4").forEach(id -> add(record, id, "ann"));
    var other = new SessionRecord(room);
    add(other, "b1", "bob");
    assertEquals(List.of(), ids(other));
    assertTrue(omits(other));
    assertFalse(other.isIdle(clock.millis()), "its actor must go on telling of the gap");

    clock.advance(Session.LIFETIME);
    record.expire(clock.millis());
    assertEquals(3, room.availablePermits());
    assertTrue(record.isIdle(clock.millis()) && other.isIdle(clock.millis()));
  }
}
