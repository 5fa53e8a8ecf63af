package coffer.http.batch;

import coffer.http.batch.Schedule.Step;
import coffer.http.batch.manifest.GeneratedManifest;
import coffer.http.batch.manifest.Manifests;
import coffer.http.batch.report.CompletionReport;
import coffer.http.batch.request.JobRequest;
import coffer.store.job.Job;
import coffer.store.job.JobException;
import coffer.store.job.JobStatus;
import coffer.store.job.Jobs;
import coffer.store.job.Manifest;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps that take one job from New to its end. Each goes on from what is stored, and changes
 * the job only if that is still as the step found it; so any step may be repeated, also by two
 * nodes at once. Blocks.
 */
record JobSteps(JobResources shared, JobRequest request, Role role, Stop stop) {
  private static final Logger LOG = LoggerFactory.getLogger(JobSteps.class);

  /** The most tasks of an account's unfinished jobs, which the index of every node holds. */
  static final long TASKS_MAX = 100_000_000;

  /** Nearly twice the rows of a spreadsheet. */
  private static final long EMPTY_ROWS_MAX = 2_000_000;

  /** What the reading of a page counts as. */
  private static final long PAGE_COST_BYTES = 1 << 20;

  /** Takes a step. After an exception it may be taken again. */
  void take(Step step, Job job) throws InterruptedException {
    try {
      switch (step) {
        case PREPARE -> prepare(job);
        case RUN -> run(job);
        case PAUSE -> move(job, JobStatus.Active::equals, JobStatus.Paused);
        case END -> end(job);
        case ARCHIVE -> jobs().archive(job);
      }
    } catch (JobException failure) {
      fail(step, job, Job.Cause.of(failure));
    }
  }

  /** Records that a step cannot be taken, unless the job has got past it. */
  void fail(Step step, Job job, Job.Cause cause) {
    jobs()
        .change(
            job,
            stored ->
                afterFailure(step, stored.status()).map(next -> stored.failed(next, cause, now())))
        .ifPresent(_ -> LOG.warn("job {} has failed with {}", job.id(), cause.code()));
  }

  private static Optional<JobStatus> afterFailure(Step step, JobStatus status) {
    return switch (step) {
      case PREPARE -> Optional.of(JobStatus.Failed).filter(_ -> status.prepares());
      case RUN -> Optional.of(JobStatus.Failing).filter(_ -> status.runs());
      case END -> ending(status).map(end -> end == JobStatus.Complete ? JobStatus.Failed : end);
      case PAUSE, ARCHIVE -> Optional.empty();
    };
  }

  private static Optional<JobStatus> ending(JobStatus status) {
    return switch (status) {
      case Completing -> Optional.of(JobStatus.Complete);
      case Cancelling -> Optional.of(JobStatus.Cancelled);
      case Failing -> Optional.of(JobStatus.Failed);
      default -> Optional.empty();
    };
  }

  private void prepare(Job found) throws InterruptedException {
    var begun = move(found, JobStatus::prepares, JobStatus.Preparing);
    if (begun.isEmpty()) {
      return;
    }
    role.requireDestinations();
    var listed = list(begun.get());
    if (listed.isEmpty()) {
      return;
    }
    var job = listed.get();
    if (job.progress().total() == 0) {
      throw new JobException(
          "InvalidManifestContent",
          request.manifest() instanceof Manifest.Generated
              ? "Manifest generation found no keys matching the filter criteria."
              : "The manifest has no rows.");
    }
    var progress = withSavedManifest(job);
    var next = request.confirmationRequired() ? JobStatus.Suspended : JobStatus.Ready;
    change(
        job, stored -> stored.status().prepares(), stored -> stored.with(progress).in(next, now()));
  }

  /** Stores the rest of the manifest; empty if it was stopped before the end. */
  private Optional<Job> list(Job begun) throws InterruptedException {
    var position = Optional.ofNullable(begun.progress().position());
    if (position.isEmpty()) {
      return Optional.of(begun);
    }
    var job = Optional.of(begun);
    try (var source =
        Manifests.open(request.manifest(), position.filter(at -> !at.isEmpty()), role.objects())) {
      while (job.isPresent() && job.get().progress().position() != null) {
        if (stop.isAsked()) {
          return Optional.empty();
        }
        shared.pace().take(PAGE_COST_BYTES);
        var page = source.next();
        var before = job.get().progress();
        if (before.total() == 0 && !page.tasks().isEmpty()) {
          role.requireSource(page.tasks().getFirst().bucket());
        }
        var rows = jobs().tasks(begun).append(before.total(), page.tasks());
        long bytes =
            rows.stream().mapToLong(row -> Objects.requireNonNull(row.value()).length).sum();
        var after = before.listed(page, bytes);
        if (after.countedEmptyRows() > EMPTY_ROWS_MAX) {
          throw new JobException(
              "InvalidManifestContent",
              "The manifest has more than 2 million empty rows. Remove them.");
        }
        requireRoom(begun, after);
        job =
            jobs()
                .change(
                    begun,
                    stored ->
                        Optional.of(stored.with(after))
                            .filter(
                                _ ->
                                    stored.status().prepares() && stored.progress().equals(before)),
                    rows);
      }
    }
    return job;
  }

  /** Is asked for each page, since another job of the account may be growing too. */
  private void requireRoom(Job job, Job.Progress wanted) {
    long tasks = wanted.total();
    long bytes = wanted.countedBytes();
    for (var other : jobs().unfinished(job.account())) {
      if (!other.id().equals(job.id())) {
        tasks += other.progress().total();
        bytes += other.progress().countedBytes();
      }
    }
    if (tasks > TASKS_MAX || bytes > shared.taskBytesMax()) {
      throw new JobException(
          "TooManyTasks",
          "The unfinished jobs of an account can have %d tasks together, of %d MiB compressed."
              .formatted(TASKS_MAX, shared.taskBytesMax() >> 20));
    }
  }

  private Job.Progress withSavedManifest(Job job) {
    var progress = job.progress();
    if (request.manifest() instanceof Manifest.Generated asked && asked.output().isPresent()) {
      var tasks = jobs().tasks(job).read(0, progress.total());
      return progress.with(
          GeneratedManifest.write(asked, job.id(), created(job), tasks, role.objects()));
    }
    return progress;
  }

  private void run(Job found) throws InterruptedException {
    var active = move(found, JobStatus::runs, JobStatus.Active);
    if (active.isEmpty()) {
      return;
    }
    new Execution(shared, active.get(), request.report(), role, stop)
        .run()
        .filter(job -> job.progress().done() == job.progress().total())
        .ifPresent(job -> move(job, JobStatus::runs, JobStatus.Completing));
  }

  /** The job may have been found before its last tasks were counted. */
  private void end(Job found) {
    jobs()
        .find(found.account(), found.id())
        .ifPresent(job -> ending(job.status()).ifPresent(last -> end(job, last)));
  }

  private void end(Job job, JobStatus last) {
    var progress = job.progress();
    if (request.report().isPresent() && progress.done() > 0) {
      var results = jobs().results(job).read(0, Execution.reportedOf(progress, request.report()));
      CompletionReport.write(
          request.report().get(), job.id(), created(job), results, role.objects());
    }
    change(
            job,
            stored -> stored.status() == job.status() && stored.progress().equals(progress),
            stored -> stored.in(last, now()))
        .ifPresent(
            _ ->
                LOG.info(
                    "job {} is {}: {} tasks succeeded, {} failed",
                    job.id(),
                    last,
                    progress.succeeded(),
                    progress.failed()));
  }

  private Optional<Job> move(Job job, Predicate<JobStatus> from, JobStatus to) {
    return change(
        job,
        stored -> from.test(stored.status()),
        stored -> stored.status() == to ? stored : stored.in(to, now()));
  }

  private Optional<Job> change(Job job, Predicate<Job> condition, UnaryOperator<Job> change) {
    return jobs().change(job, stored -> Optional.of(stored).filter(condition).map(change));
  }

  private static Instant created(Job job) {
    return Instant.ofEpochMilli(job.createdMillis());
  }

  private Jobs jobs() {
    return shared.jobs();
  }

  private Instant now() {
    return shared.clock().instant();
  }
}
