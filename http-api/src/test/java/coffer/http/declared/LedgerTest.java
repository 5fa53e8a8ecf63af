package coffer.http.declared;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.ring.MemoryKeyRing;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests of the turns that nodes take. Each look at the clock moves it by five seconds. */
final class LedgerTest {
  private static final Declaration BUCKET =
      new Declaration(Declaration.Kind.BUCKET, "000000000000", "one", "line 1", List.of());

  private final MemoryKeyRing ring = new MemoryKeyRing();
  private final AtomicLong nanos = new AtomicLong();

  private Ledger withTurn(String node) throws InterruptedException {
    var ledger = new Ledger(ring, node, () -> nanos.addAndGet(Duration.ofSeconds(5).toNanos()));
    ledger.awaitTurn();
    return ledger;
  }

  private boolean hasWaited() {
    return nanos.get() > Ledger.SILENCE_MAX.toNanos();
  }

  @Test
  void aSilentNodeLosesItsTurnAndCannotWrite() throws InterruptedException {
    var silent = withTurn("a");
    var next = withTurn("b");
    assertTrue(hasWaited());

    next.write(BUCKET, Applied.NOTHING.creating("of b"));
    assertThrows(
        IllegalStateException.class, () -> silent.write(BUCKET, Applied.NOTHING.creating("of a")));
    assertEquals("of b", silent.read(BUCKET).id());
  }

  @Test
  void nobodyWaitsForAnEndedTurnOrForItsOwnEarlierStart() throws InterruptedException {
    withTurn("a").endTurn();
    withTurn("b");
    withTurn("b");
    assertFalse(hasWaited());
  }
}
