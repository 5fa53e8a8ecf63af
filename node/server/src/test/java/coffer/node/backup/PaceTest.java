package coffer.node.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class PaceTest {
  private static final long SECOND = 1_000_000_000;

  private long now;
  private boolean busy;
  private final Pace pace = new Pace(1000, () -> busy, () -> now, nanos -> now += nanos);

  @Test
  void readsAtTheLimitWhileTheProcessorsAreFree() throws IOException {
    assertEquals(2 * SECOND, timeOf(1000, 1000, 0));
  }

  @Test
  void readsATenthWhileOthersNeedThem() throws IOException {
    busy = true;

    assertEquals(20 * SECOND, timeOf(1000, 1000, 0));
  }

  @Test
  void goesOnAtTheLimitWhenOthersAreDone() throws IOException {
    busy = true;
    timeOf(1000, 0);
    busy = false;

    assertEquals(SECOND, timeOf(1000, 0));
  }

  private long timeOf(long... bytes) throws IOException {
    long from = now;
    for (long some : bytes) {
      pace.take(some);
    }
    return now - from;
  }
}
