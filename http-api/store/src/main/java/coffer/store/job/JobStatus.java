package coffer.store.job;

/** The states of a job, by their names in the API. */
public enum JobStatus {
  New,
  Preparing,
  /** Waits for its confirmation. */
  Suspended,
  /** Has not run a task yet. */
  Ready,
  Active,
  /** Only for filters: a job stays Active until it is Paused. */
  Pausing,
  /** Has given way to a higher priority. */
  Paused,
  Completing,
  Complete,
  Cancelling,
  Cancelled,
  Failing,
  Failed;

  /** Whether the manifest has yet to be read. */
  public boolean prepares() {
    return this == New || this == Preparing;
  }

  /** Whether tasks may start. */
  public boolean runs() {
    return this == Ready || this == Active || this == Paused;
  }

  /** Whether the job never changes its status again. */
  public boolean ended() {
    return this == Complete || this == Cancelled || this == Failed;
  }
}
