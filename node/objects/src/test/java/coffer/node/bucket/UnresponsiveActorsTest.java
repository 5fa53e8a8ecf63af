package coffer.node.bucket;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class UnresponsiveActorsTest {
  private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 1_000);
  private final UnresponsiveActors actors = new UnresponsiveActors(now::get);

  @Test
  void unresponsiveActorIsBypassedThenRetriedOnce() {
    assertFalse(actors.passBy("b"));
    actors.silent("b");
    assertTrue(actors.passBy("b"));
    assertFalse(actors.passBy("other"));
    now.addAndGet(2_000_000_001L);
    assertFalse(actors.passBy("b"));
    assertTrue(actors.passBy("b"));
  }

  @Test
  void respondingActorIsUsedAgain() {
    actors.silent("b");
    actors.answered("b");
    assertFalse(actors.passBy("b"));
  }
}
