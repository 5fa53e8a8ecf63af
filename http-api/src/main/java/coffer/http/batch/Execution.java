package coffer.http.batch;

import coffer.store.job.Job;
import coffer.store.job.JobException;
import coffer.store.job.JobStatus;
import coffer.store.job.Jobs;
import coffer.store.job.Report;
import coffer.store.job.Task;
import coffer.store.job.TaskResult;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The running of a job's tasks. They start in the order of their list and are counted in that
 * order, so the counts are also the place at which the job goes on. Results are stored only if the
 * counts are still those that they follow: of two nodes that run a task, one counts it. For one
 * thread.
 */
final class Execution {
  /** The most tasks that have started and are not counted. A crash repeats these. */
  static final int WINDOW = 2000;

  /** The most results of one write, which must fit into an entry of the log. */
  private static final int BATCH = 500;

  private static final Duration SAVE_INTERVAL = Duration.ofSeconds(1);
  private static final long WAIT_MS = 50;

  private final JobResources shared;
  private final Jobs jobs;
  private final String account;
  private final Role role;
  private final Optional<Report> report;
  private final Stop stop;
  private final Deque<Future<TaskResult>> started = new ArrayDeque<>();
  private final List<TaskResult> finished = new ArrayList<>();
  private Job job;
  private Optional<Task> waiting = Optional.empty();
  private Optional<JobException> failure = Optional.empty();
  private long savedAt = System.nanoTime();

  Execution(JobResources shared, Job job, Optional<Report> report, Role role, Stop stop) {
    this.shared = shared;
    this.jobs = shared.jobs();
    this.job = job;
    this.account = job.account();
    this.report = report;
    this.role = role;
    this.stop = stop;
  }

  /**
   * Runs tasks until none is left, the job is stopped, or another node has counted some.
   *
   * @return the job with the counts of this node; empty if they were refused
   * @throws JobException after all tasks that have started are counted
   */
  Optional<Job> run() throws InterruptedException {
    var tasks = jobs.tasks(job).read(job.progress().done(), job.progress().total());
    try {
      while (mayStart(tasks) || !started.isEmpty() || !finished.isEmpty()) {
        if (mayStart(tasks) && started.size() + finished.size() < WINDOW) {
          startNext(tasks);
        } else {
          awaitFirst();
        }
        collect();
        if (isDue(mayStart(tasks)) && !save()) {
          return Optional.empty();
        }
      }
    } finally {
      if (!started.isEmpty()) {
        stop.cancel();
      }
    }
    if (failure.isPresent()) {
      throw failure.get();
    }
    return Optional.of(job);
  }

  private boolean mayStart(Iterator<Task> tasks) {
    if (failure.isEmpty() && job.progress().mostlyFailed()) {
      failure =
          Optional.of(
              new JobException(
                  "TaskFailureThresholdExceeded",
                  "More than half of the tasks have failed. The report has their errors."));
    }
    return (waiting.isPresent() || tasks.hasNext())
        && failure.isEmpty()
        && job.status() == JobStatus.Active
        && !stop.isAsked();
  }

  private void startNext(Iterator<Task> tasks) throws InterruptedException {
    try {
      var task = waiting.orElseGet(tasks::next);
      waiting = Optional.of(task);
      if (shared.workers().tryAcquire(account, 1, Duration.ofMillis(WAIT_MS)) && !start(task)) {
        Thread.sleep(WAIT_MS);
      }
    } catch (JobException failed) {
      failure = Optional.of(failed);
    }
  }

  /** Hands the worker's permit to the task, or returns it. */
  private boolean start(Task task) throws InterruptedException {
    Optional<Callable<TaskResult>> work = Optional.empty();
    try {
      shared.pace().take(0);
      work = role.admit(task);
    } finally {
      if (work.isEmpty()) {
        shared.workers().release(account, 1);
      }
    }
    work.ifPresent(this::fork);
    return work.isPresent();
  }

  private void fork(Callable<TaskResult> work) {
    var future =
        new FutureTask<>(work) {
          @Override
          protected void done() {
            shared.workers().release(account, 1);
          }
        };
    waiting = Optional.empty();
    started.add(future);
    Thread.ofVirtual().name("coffer-job-task").start(future);
  }

  private void awaitFirst() throws InterruptedException {
    try {
      if (!started.isEmpty()) {
        started.element().get(WAIT_MS, TimeUnit.MILLISECONDS);
      }
    } catch (ExecutionException | TimeoutException later) {
      // The next collection looks at it.
    }
  }

  private void collect() {
    while (finished.size() < BATCH && !started.isEmpty() && started.element().isDone()) {
      var first = started.element();
      if (first.state() != Future.State.SUCCESS) {
        throw new IllegalStateException("a task has no result", first.exceptionNow());
      }
      finished.add(started.remove().resultNow());
    }
  }

  private boolean isDue(boolean moreStart) {
    return !finished.isEmpty()
        && (finished.size() >= BATCH
            || System.nanoTime() - savedAt >= SAVE_INTERVAL.toNanos()
            || (!moreStart && started.isEmpty()));
  }

  private boolean save() {
    var before = job.progress();
    long now = System.nanoTime();
    var after = before.counted(finished, TimeUnit.NANOSECONDS.toMillis(now - savedAt));
    var reported = finished.stream().filter(this::isReported).toList();
    var saved =
        jobs.change(
            job,
            stored ->
                Optional.of(stored.with(after))
                    .filter(_ -> stored.progress().done() == before.done() && counts(stored)),
            jobs.results(job).append(reportedOf(before, report), reported));
    if (saved.isPresent()) {
      job = saved.get();
      shared.counts().add(after.succeeded() - before.succeeded(), after.failed() - before.failed());
      finished.clear();
      savedAt = now;
    }
    return saved.isPresent();
  }

  private static boolean counts(Job stored) {
    return stored.status().runs() || stored.status() == JobStatus.Cancelling;
  }

  private boolean isReported(TaskResult result) {
    return report.filter(asked -> !asked.failedTasksOnly() || !result.succeeded()).isPresent();
  }

  /** The number of results that are stored for the report. */
  static long reportedOf(Job.Progress progress, Optional<Report> report) {
    return report
        .map(asked -> asked.failedTasksOnly() ? progress.failed() : progress.done())
        .orElse(0L);
  }
}
