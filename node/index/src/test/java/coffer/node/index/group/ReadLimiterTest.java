package coffer.node.index.group;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Tests of the limit of concurrent reads, and of the detection of sequential ones. */
final class ReadLimiterTest {
  private final ReadLimiter reads = new ReadLimiter(3);

  private void sequentialOperationsAreLinearizable(int times) {
    for (int read = 0; read < times; read++) {
      assertTrue(reads.begin());
      reads.end();
    }
  }

  @Test
  void sequentialReadsAreDetected() {
    sequentialOperationsAreLinearizable(63);
    assertFalse(reads.oneAtATime());
    sequentialOperationsAreLinearizable(1000);
    assertTrue(reads.oneAtATime());
  }

  @Test
  void concurrentReadEndsSequentialMode() {
    sequentialOperationsAreLinearizable(1000);
    assertTrue(reads.begin());
    assertTrue(reads.begin());
    reads.end();
    reads.end();

    assertFalse(reads.oneAtATime());
    sequentialOperationsAreLinearizable(64);
    assertTrue(reads.oneAtATime());
  }

  @Test
  void excessReadIsRejected() {
    assertTrue(reads.begin());
    assertTrue(reads.begin());
    assertTrue(reads.begin());
    assertFalse(reads.begin());
    reads.end();

    assertTrue(reads.begin());
  }
}
