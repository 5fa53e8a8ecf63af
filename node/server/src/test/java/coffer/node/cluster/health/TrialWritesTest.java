package coffer.node.cluster.health;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TrialWritesTest {
  private long now;
  private long applied;

  @Test
  void slowWriteIsAStallOnlyWhileNoEntryIsApplied(@TempDir Path folder) throws Exception {
    try (var writes = new TrialWrites(folder, () -> applied, () -> now)) {
      writes.time(
          () -> {
            now += TrialWrites.STALLED_AFTER.toNanos();
            applied++;
            assertFalse(writes.isStalled());
            now += TrialWrites.STALLED_AFTER.toNanos();
            assertTrue(writes.isStalled());
          });
      now += TrialWrites.STALLED_AFTER.toNanos();
      assertFalse(writes.isStalled());
    }
  }

  @Test
  void failedWriteCountsUntilOneSucceedsUnlessTheDiskIsFull(@TempDir Path folder) throws Exception {
    try (var writes = new TrialWrites(folder, () -> applied, () -> now)) {
      fail(writes, "No space left on device");
      assertFalse(writes.isFailing());
      fail(writes, "Input/output error");
      assertTrue(writes.isFailing());
      writes.time(() -> {});
      assertFalse(writes.isFailing());
    }
  }

  private static void fail(TrialWrites writes, String error) {
    assertThrows(
        IOException.class,
        () ->
            writes.time(
                () -> {
                  throw new IOException(error);
                }));
  }
}
