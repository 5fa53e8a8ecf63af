package coffer.http.batch;

import coffer.http.batch.Schedule.Step;
import coffer.store.job.Job;
import coffer.store.job.Jobs;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * The durable count of a step's attempts that never ended, by which a job that ends its node is
 * given up. An attempt that ends, even with an error, clears it, and so does any progress. Blocks.
 */
record Attempts(Jobs jobs) {
  /** A step is not begun again after so many attempts that did not end. */
  static final int UNENDED_MAX = 5;

  /** One crash can have any cause. After so many, the job may be that cause. */
  static final int SUSPECT = 2;

  static final Job.Cause GIVEN_UP =
      new Job.Cause(
          "InternalError",
          ("The job was given up: %d times in a row, its node ended abruptly before it made"
                  + " progress. The job may be the cause; ask the operator before you repeat it.")
              .formatted(UNENDED_MAX));

  private static final int REST_SECONDS_MAX = 60;

  /** Whether a step reads what users gave. The others change only the job's own rows. */
  static boolean counts(Step step) {
    return switch (step) {
      case PREPARE, RUN, END -> true;
      case PAUSE, ARCHIVE -> false;
    };
  }

  /** The attempts of a step that have not ended since the job last made progress. */
  static int unended(Job job, Step step) {
    var begun = job.state().begun();
    return begun != null && begun.place().equals(place(job, step)) ? begun.times() : 0;
  }

  /**
   * The time that a suspect waits. It differs between jobs, so that those that only ran beside the
   * cause of the crashes get on without it.
   */
  static Duration rest(Job job, int unended) {
    int seconds = Math.floorMod(job.id().hashCode() >> (4 * unended), REST_SECONDS_MAX);
    return Duration.ofSeconds(1 + seconds);
  }

  private static String place(Job job, Step step) {
    var progress = job.progress();
    return "%s/%d/%d/%x"
        .formatted(step, progress.total(), progress.done(), Objects.hashCode(progress.position()));
  }

  /** Notes one more attempt, after so many that did not end. */
  void begin(Job job, Step step, int unended) {
    jobs.change(
        job,
        stored ->
            Optional.of(stored.withBegun(new Job.Begun(place(stored, step), unended + 1)))
                .filter(_ -> !stored.status().ended()));
  }

  /** Notes that the node has outlived the attempt. */
  void end(Job job) {
    jobs.change(
        job,
        stored -> Optional.of(stored.withBegun(null)).filter(_ -> stored.state().begun() != null));
  }
}
