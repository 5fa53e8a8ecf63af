package coffer.node.runtime.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class StalledTaskWatcherTest {
  private static final Duration PAUSE = Duration.ofMillis(1);

  private final @Nullable Runnable[] places = new @Nullable Runnable[3];
  private final List<Integer> given = new ArrayList<>();
  private final int[] filled = new int[3];
  private final StalledTaskWatcher leftBehind =
      new StalledTaskWatcher(
          2,
          PAUSE,
          new StalledTaskWatcher.Places() {
            @Override
            public @Nullable Runnable in(int place) {
              return places[place];
            }

            @Override
            public int filled(int place) {
              return filled[place];
            }
          },
          (place, task) -> given.add(place));

  @Test
  void taskSeenTwiceIsReassigned() {
    assertFalse(leftBehind.check());
    places[1] = () -> {};
    assertTrue(leftBehind.check());
    assertEquals(List.of(), given);
    assertTrue(leftBehind.check());
    assertEquals(List.of(1), given);
  }

  @Test
  void changingQueueIsNotReassigned() {
    for (int look = 0; look < 5; look++) {
      int number = look;
      places[0] = () -> given.add(number);
      leftBehind.check();
    }
    assertEquals(List.of(), given);
  }

  /** The mailbox of a busy actor behaves like this. */
  @Test
  void resubmittedTaskIsNotReassigned() {
    places[2] = () -> {};
    for (int look = 0; look < 5; look++) {
      filled[2]++;
      leftBehind.check();
    }
    assertEquals(List.of(), given);
    leftBehind.check();
    assertEquals(List.of(2), given);
  }

  @Test
  void checksSlowDownWithoutStalledTasks() {
    for (int look = 0; look < StalledTaskWatcher.CALM_LOOKS; look++) {
      assertEquals(PAUSE.toNanos(), leftBehind.untilNextCheck());
      leftBehind.check();
    }
    assertEquals(StalledTaskWatcher.CALM_PAUSES * PAUSE.toNanos(), leftBehind.untilNextCheck());
    places[0] = () -> {};
    leftBehind.check();
    leftBehind.check();
    assertEquals(PAUSE.toNanos(), leftBehind.untilNextCheck(), "alert again");
  }
}
