package coffer.http.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ProcessLoadTest {
  private static final long MILLI = 1_000_000;

  private long now;
  private long used;
  private final ProcessLoad load = new ProcessLoad(() -> now, () -> used, 2);

  private boolean busyAfterASecondWith(long cpuMillis) {
    now += 1000 * MILLI;
    used += cpuMillis * MILLI;
    return load.isBusy();
  }

  @Test
  void isBusyUntilASecondShowsOtherwise() {
    assertTrue(load.isBusy());
    assertFalse(busyAfterASecondWith(300));
    assertTrue(busyAfterASecondWith(500));
  }
}
