package coffer.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.store.lock.ObjectLock;
import coffer.store.lock.Retention;
import coffer.store.replication.Omission;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LockGuardTest {
  private static ObjectLock retained(Retention.Mode mode, int year) {
    var until = Instant.parse(year + "-01-01T00:00:00Z");
    return ObjectLock.NONE.withRetention(Optional.of(new Retention(mode, until)));
  }

  private static void assertSends(
      ObjectLock expected, List<Omission> kept, Task.Need need, ObjectLock own, ObjectLock there) {
    var heard = new ArrayList<Omission>();
    assertEquals(expected, new LockGuard(need, heard::add).toSend(own, there), need.name());
    assertEquals(kept, heard, need.name());
  }

  @Test
  void onlyTheChangeOfAHoldLiftsOne() {
    var on = ObjectLock.NONE.withLegalHold(true);
    var off = ObjectLock.NONE.withLegalHold(false);
    for (var need : Task.Need.values()) {
      if (need == Task.Need.HOLD_CHANGED) {
        assertSends(off, List.of(), need, off, on);
      } else {
        assertSends(ObjectLock.NONE, List.of(Omission.LOCK_KEPT), need, off, on);
        // The replica's lock may be unreadable, or get a hold at this moment.
        assertSends(ObjectLock.NONE, List.of(), need, off, ObjectLock.NONE);
      }
      assertSends(on, List.of(), need, on, off);
    }
  }

  @Test
  void onlyTheChangeOfARetentionWeakensOne() {
    var own = retained(Retention.Mode.GOVERNANCE, 2090);
    var longer = retained(Retention.Mode.GOVERNANCE, 2091);
    for (var need : Task.Need.values()) {
      for (var there : List.of(longer, retained(Retention.Mode.COMPLIANCE, 2080))) {
        if (need == Task.Need.RETENTION_CHANGED) {
          assertSends(own, List.of(), need, own, there);
        } else {
          assertSends(there, List.of(Omission.LOCK_KEPT), need, own, there);
          assertSends(there, List.of(Omission.RETENTION_KEPT), need, ObjectLock.NONE, there);
        }
      }
      assertSends(longer, List.of(), need, longer, own);
      assertSends(own, List.of(), need, own, retained(Retention.Mode.COMPLIANCE, 2001));
    }
  }
}
