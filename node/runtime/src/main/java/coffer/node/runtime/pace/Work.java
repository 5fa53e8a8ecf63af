package coffer.node.runtime.pace;

import java.util.Locale;

/** A kind of background work that has a pace of its own. */
public enum Work {
  /** Whatever restores redundancy. Half of the rise that is promised, for the swings. */
  REPAIR(1.5),

  /** Runs for ever, so clients should not notice it. */
  SCRUB(1.1),

  /** The tasks of batch jobs, within the limits of repair but beside it. */
  JOB(1.5);

  private final double slowdownMax;

  Work(double slowdownMax) {
    this.slowdownMax = slowdownMax;
  }

  /** The factor by which it may raise the latency of clients. */
  double slowdownMax() {
    return slowdownMax;
  }

  /** Its name in settings and metrics. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
