package coffer.node.admin;

import coffer.admin.AdminApi;
import coffer.admin.AdminException;
import coffer.admin.AdminRoute;
import coffer.store.job.Job;
import coffer.store.job.JobStatus;
import coffer.store.job.Jobs;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations of the admin API on the batch jobs of all accounts. */
public record JobRoutes(Jobs jobs, InstantSource clock) {
  /**
   * The jobs to list.
   *
   * @param accountId lists all jobs of this account, instead of the unfinished ones of all
   */
  public record Selection(@Nullable String accountId) {}

  /** A job of any account. */
  public record OneJob(String id) {}

  /** Jobs, the oldest first. */
  public record Listing(List<Summary> jobs) {}

  /**
   * A job as the policy for monitoring may see it. Its description, tags, manifest and the reasons
   * of its failure are left out, since they can name objects.
   */
  public record Summary(
      String id,
      String accountId,
      String operation,
      String status,
      int priority,
      String created,
      long tasks,
      long succeeded,
      long failed,
      long taskBytes,
      List<String> failureCodes) {
    static Summary of(Job job) {
      var progress = job.progress();
      return new Summary(
          job.id(),
          job.account(),
          job.operation(),
          job.status().name(),
          job.priority(),
          Instant.ofEpochSecond(job.createdMillis() / 1000).toString(),
          progress.total(),
          progress.succeeded(),
          progress.failed(),
          progress.countedBytes(),
          job.state().failures().stream().map(Job.Cause::code).toList());
    }
  }

  public static final AdminRoute<Selection, Listing> LIST =
      AdminRoute.get("jobs", "ListJobs", Selection.class, Listing.class);
  public static final AdminRoute<OneJob, Summary> CANCEL =
      AdminRoute.post("jobs/cancel", "CancelJob", OneJob.class, Summary.class);

  private static final String REASON = "Cancelled by the operator of the store.";

  public void addTo(AdminApi api) {
    api.add(LIST, (selection, _) -> list(selection.accountId()));
    api.add(CANCEL, (job, _) -> cancel(job.id()));
  }

  private Listing list(@Nullable String account) {
    if (account != null && !account.matches("[0-9]{12}")) {
      throw AdminException.invalid("an account's ID has 12 digits");
    }
    var found = account == null ? unfinished() : jobs.of(account).stream();
    return new Listing(
        found.sorted(Comparator.comparingLong(Job::createdMillis)).map(Summary::of).toList());
  }

  private Summary cancel(String id) {
    return unfinished()
        .filter(job -> job.id().equals(id))
        .findFirst()
        .flatMap(job -> jobs.change(job, stored -> Optional.of(cancelled(stored))))
        .map(Summary::of)
        .orElseThrow(() -> AdminException.notFound("no unfinished job has this ID"));
  }

  private Job cancelled(Job job) {
    return job.status() == JobStatus.Cancelling
        ? job
        : job.requested(JobStatus.Cancelled, REASON, clock.instant())
            .orElseThrow(
                () ->
                    AdminException.conflict(
                        "the job is " + job.status() + ", and runs no more tasks"));
  }

  private Stream<Job> unfinished() {
    return jobs.open().stream().filter(job -> !job.status().ended());
  }
}
