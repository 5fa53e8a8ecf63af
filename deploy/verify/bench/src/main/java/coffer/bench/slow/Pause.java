package coffer.bench.slow;

import coffer.bench.wire.Throttle;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Stops downloads after their first bytes, and later lets them all go on at full speed. */
final class Pause {
  /** This is more than a request and an error response have together. */
  private static final long AFTER_BYTES = 64 * 1024;

  private final AtomicInteger paused = new AtomicInteger();
  private final CountDownLatch resumed = new CountDownLatch(1);

  /** Returns the throttle for one more download. */
  Throttle throttle() {
    var moved = new AtomicLong();
    return bytes -> {
      if (moved.addAndGet(bytes) >= AFTER_BYTES && resumed.getCount() > 0) {
        paused.incrementAndGet();
        resumed.await();
      }
    };
  }

  int paused() {
    return paused.get();
  }

  void resume() {
    resumed.countDown();
  }
}
