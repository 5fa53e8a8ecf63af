package coffer.http.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FairShareTest {
  private final FairShare share = new FairShare(32);

  private int takeAll(String account) throws InterruptedException {
    int taken = 0;
    while (share.tryAcquire(account, 1, Duration.ZERO)) {
      taken++;
    }
    return taken;
  }

  @Test
  void newcomersGetTheirShareAtOnceUpToTwiceTheCapacity() throws InterruptedException {
    assertEquals(
        List.of(32, 16, 10, 6, 1),
        List.of(takeAll("a"), takeAll("b"), takeAll("c"), takeAll("d"), takeAll("e")));
  }

  @Test
  void accountAboveItsShareGetsNothingUntilTheOtherLeaves() throws InterruptedException {
    takeAll("a");
    takeAll("b");
    share.release("a", 16);
    assertEquals(0, takeAll("a"));
    share.release("b", 16);
    assertEquals(16, takeAll("a"));
  }
}
