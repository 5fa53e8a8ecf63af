package coffer.node.cluster.health;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
}
