package coffer.bench.wire;

/** Decides when a slow client goes on. */
@FunctionalInterface
public interface Throttle {
  /** Is called after each read and write, and blocks until the next one may begin. */
  void moved(int bytes) throws InterruptedException;
}
