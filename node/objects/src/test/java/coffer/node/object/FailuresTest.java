package coffer.node.object;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.event.Bound;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class FailuresTest {
  /** Else each retry of a client would leave a blob for the quarantine. */
  @Test
  void slowDownIsARefusalOnlyFromAFullBacklog() {
    var full = Map.of(Bound.FULL_TARGET, "webhook/scan");
    assertTrue(Failures.isRefusal(new StoreException(Failure.BUSY, "full", full)));
    assertFalse(Failures.isRefusal(new StoreException(Failure.BUSY)));
  }
}
