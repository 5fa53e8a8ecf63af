package coffer.bench.work;

import java.util.concurrent.locks.LockSupport;

/** The clock of a request loop. */
interface Ticker {
  /** The clock of the JVM. */
  Ticker SYSTEM =
      new Ticker() {
        @Override
        public long nanos() {
          return System.nanoTime();
        }

        @Override
        public void sleepUntil(long nanos) {
          for (long left = nanos - nanos(); left > 0; left = nanos - nanos()) {
            LockSupport.parkNanos(left);
          }
        }
      };

  long nanos();

  void sleepUntil(long nanos);
}
