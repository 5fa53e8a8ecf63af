package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CompactionThrottleTest {
  private static final int STEP = CompactionThrottle.STEP_BYTES;

  private final List<Long> rests = new ArrayList<>();
  private long now = Long.MAX_VALUE - 10;
  private boolean hurried;
  private final CompactionThrottle pace =
      new CompactionThrottle(
          () -> hurried,
          () -> now,
          nanos -> {
            rests.add(nanos);
            now += nanos;
          });

  private void copy(int bytes, long nanos) {
    now += nanos;
    pace.copied(bytes);
  }

  @Test
  void pausesThreeTimesAsLongAsCopying() {
    copy(STEP - 1, 100);
    assertEquals(List.of(), rests);
    copy(1, 20);
    copy(STEP, 50);
    assertEquals(List.of(360L, 150L), rests);
  }

  @Test
  void eachStepUnderTheLockIsFollowedByItsPause() throws Exception {
    pace.inSteps(Collections.nCopies(PackedBlobs.STEP + 1, "row"), some -> now += some.size());
    assertEquals(List.of(3L * PackedBlobs.STEP, 3L), rests);
  }

  @Test
  void pauseIsLimitedOnSlowDisk() {
    copy(STEP, CompactionThrottle.REST_NANOS_MAX);
    assertEquals(List.of(CompactionThrottle.REST_NANOS_MAX), rests);
  }

  @Test
  void doesNotPauseWhenUrgent() {
    hurried = true;
    copy(STEP, 100);
    hurried = false;
    copy(STEP, 10);
    assertEquals(List.of(30L), rests);
  }
}
