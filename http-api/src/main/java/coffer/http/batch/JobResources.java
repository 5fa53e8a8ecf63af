package coffer.http.batch;

import coffer.store.job.Jobs;
import java.time.InstantSource;

/**
 * What all jobs of a node share.
 *
 * @param workers a permit for each task that may run at a time
 * @param taskBytesMax the most that the stored tasks of one account may take in the index
 */
record JobResources(
    Jobs jobs,
    Pace pace,
    InstantSource clock,
    FairShare workers,
    TaskCounts counts,
    long taskBytesMax) {
  static final int WORKERS = 32;
  private static final long TASK_BYTES_MAX = 1L << 30;

  JobResources(Jobs jobs, Pace pace, InstantSource clock) {
    this(jobs, pace, clock, new FairShare(WORKERS), new TaskCounts(), TASK_BYTES_MAX);
  }
}
