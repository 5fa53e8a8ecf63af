package coffer.http.batch;

import coffer.store.job.Job;
import coffer.store.job.JobStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;

/** The decision what each job needs next. An account runs the tasks of one job at a time. Pure. */
final class Schedule {
  /** A job that has begun keeps its place against one of the same priority. */
  private static final Comparator<Job> RANK =
      Comparator.comparingInt(Job::priority)
          .reversed()
          .thenComparing(job -> job.status() != JobStatus.Active)
          .thenComparingLong(Job::createdMillis)
          .thenComparing(Job::id);

  private Schedule() {}

  /** A piece of work on a job. */
  enum Step {
    /** Stores the tasks of the manifest. */
    PREPARE,
    RUN,
    /** Notes that another job has taken the place of this one. */
    PAUSE,
    /** Writes the report. */
    END,
    /** Deletes the stored tasks and results. */
    ARCHIVE;

    /** Whether it reads what users gave. The others change only the job's own rows. */
    boolean readsInput() {
      return switch (this) {
        case PREPARE, RUN, END -> true;
        case PAUSE, ARCHIVE -> false;
      };
    }
  }

  /** A job with the step that it needs. */
  record Due(Job job, Step step) {}

  /** The jobs that need a step, the most urgent first. */
  static List<Due> of(List<Job> open) {
    var due = new ArrayList<Due>();
    var running = new HashSet<String>();
    for (var job : open.stream().sorted(RANK).toList()) {
      switch (job.status()) {
        case New, Preparing -> due.add(new Due(job, Step.PREPARE));
        case Ready, Active, Pausing, Paused -> {
          if (running.add(job.account())) {
            due.add(new Due(job, Step.RUN));
          } else if (job.status() == JobStatus.Active) {
            due.add(new Due(job, Step.PAUSE));
          }
        }
        case Completing, Cancelling, Failing -> due.add(new Due(job, Step.END));
        case Complete, Cancelled, Failed -> due.add(new Due(job, Step.ARCHIVE));
        case Suspended -> {}
      }
    }
    return due;
  }
}
