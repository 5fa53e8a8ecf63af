package coffer.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.replication.KeptLocks.Version;
import coffer.node.replication.KeptLocks.Waiting;
import coffer.store.replication.Destination;
import coffer.store.replication.Omission;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class KeptLocksTest {
  private static final Destination TO = new Destination("far", "copy");
  private static final Version VERSION = new Version("k", "1");
  private static final Set<Omission> KEPT = Set.of(Omission.LOCK_KEPT);

  private final KeptLocks locks = new KeptLocks();

  private boolean waits(long sequence, Version version, Set<Omission> kept) {
    locks.found(version, TO, kept);
    return locks.defer(new Waiting(sequence, version));
  }

  private List<Omission> counted(int entries) {
    return locks.take(entries).stream().flatMap(entry -> locks.settle(entry).stream()).toList();
  }

  @Test
  void lockThatALaterEntryLiftsIsNotCounted() {
    assertTrue(waits(1, VERSION, KEPT));
    assertTrue(waits(2, VERSION, Set.of()));
    assertEquals(List.of(), counted(2));
    assertFalse(waits(3, VERSION, Set.of()));
  }

  @Test
  void lockThatStaysIsCountedByItsLastEntry() {
    assertTrue(waits(1, VERSION, KEPT));
    assertTrue(waits(2, VERSION, KEPT));
    assertFalse(waits(3, new Version("k", "2"), Set.of()));
    locks.found(VERSION, new Destination("far", "other"), Set.of());
    assertEquals(List.of(), counted(1));
    assertEquals(List.of(Omission.LOCK_KEPT), counted(1));
  }

  @Test
  void beyondTheLimitALockCountsAtOnce() {
    for (int at = 1; at <= KeptLocks.WAITING_MAX; at++) {
      assertTrue(waits(at, new Version("other", "" + at), KEPT));
    }
    assertFalse(waits(0, VERSION, KEPT));
    assertEquals(List.of(Omission.LOCK_KEPT), locks.settle(new Waiting(0, VERSION)));
  }
}
