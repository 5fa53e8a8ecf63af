package coffer.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ScrubWaitTest {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final List<String> HURRIED = List.of("--scrub-period=1m", "--reset");

  private final List<String> options = new ArrayList<>();

  @Test
  void aSmallStoreIsLeftAlone() throws InterruptedException {
    assertTrue(new ScrubWait(_ -> true, options::add).await(LIMIT));
    assertEquals(List.of(), options);
  }

  @Test
  void aLongRestIsCutShort() throws InterruptedException {
    assertTrue(new ScrubWait(_ -> options.size() == 1, options::add).await(LIMIT));
    assertEquals(HURRIED, options);
  }

  @Test
  void aScrubThatNeverEndsFails() throws InterruptedException {
    assertFalse(new ScrubWait(_ -> false, options::add).await(LIMIT));
    assertEquals(HURRIED, options);
  }

  @Test
  void nodesThatRefuseAreStillWaitedFor() throws InterruptedException {
    ScrubWait.Pace refusing =
        option -> {
          throw new IOException("a node is starting");
        };
    assertTrue(new ScrubWait(time -> time.toMinutes() >= 4, refusing).await(LIMIT));
  }
}
