package coffer.node.index.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests of how long and how many reads of a follower wait for entries. */
final class AppliedWaitsTest {
  private final List<Runnable> timeouts = new ArrayList<>();
  private final List<Runnable> handedOver = new ArrayList<>();
  private long applied = 5;
  private final AppliedWaits waits =
      new AppliedWaits(
          () -> applied, (_, _, otherwise) -> timeouts.add(otherwise), handedOver::add);

  private CompletableFuture<Boolean> await(long index) {
    return waits.await(index).toCompletableFuture();
  }

  private void runReaders() {
    handedOver.forEach(Runnable::run);
    handedOver.clear();
  }

  @Test
  void appliedEntryNeedsNoWait() {
    assertTrue(await(5).resultNow());
    assertEquals(List.of(), timeouts);
  }

  @Test
  void waitEndsWithItsEntryAndNotOnTheApplyingThread() {
    var sixth = List.of(await(6), await(6));
    var eighth = await(8);
    assertEquals(2, timeouts.size());
    applied = 7;
    waits.advanced();
    assertFalse(sixth.getFirst().isDone());
    runReaders();
    assertTrue(sixth.stream().allMatch(CompletableFuture::resultNow));
    assertFalse(eighth.isDone());
  }

  @Test
  void waitsAreLimitedInNumberAndTime() {
    var waiting = new ArrayList<CompletableFuture<Boolean>>();
    for (int ahead = 1; ahead <= AppliedWaits.WAITS_MAX; ahead++) {
      waiting.add(await(applied + ahead));
    }
    assertFalse(await(1000).resultNow());
    timeouts.forEach(Runnable::run);
    runReaders();
    assertTrue(waiting.stream().noneMatch(CompletableFuture::resultNow));
    assertFalse(await(1000).isDone());
  }
}
