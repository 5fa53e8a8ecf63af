package coffer.worker;

import org.jspecify.annotations.Nullable;

/**
 * What a {@link Worker} does, for the operator. Times are in ms since 1970.
 *
 * @param lastRunAt when the present or the last run began
 * @param position how far its work has come, if it keeps track of that
 * @param errors the runs that have failed in a row
 * @param lastError stays after a success
 */
public record WorkerStatus(
    String name,
    State state,
    @Nullable Long lastRunAt,
    @Nullable Long nextRunAt,
    @Nullable String position,
    int errors,
    @Nullable String lastError,
    @Nullable Long lastErrorAt) {
  /** The phase of a worker. */
  public enum State {
    RUNNING,
    /** Its next run has a time. */
    WAITING,
    /** As {@link #WAITING}, after a failure. */
    RETRYING,
    /** It has nothing to do until it is woken. */
    IDLE,
    /** It was stopped, and its last run has not ended. */
    STOPPING
  }
}
