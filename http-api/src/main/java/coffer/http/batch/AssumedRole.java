package coffer.http.batch;

import coffer.http.batch.RoleRequests.Request;
import coffer.http.batch.report.CompletionReport;
import coffer.http.batch.request.JobOperation;
import coffer.http.batch.request.JobRequest;
import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.S3Roles;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import coffer.store.job.Destination;
import coffer.store.job.Job;
import coffer.store.job.JobException;
import coffer.store.job.Manifest;
import coffer.store.job.Report;
import coffer.store.job.Task;
import coffer.store.job.TaskResult;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** The role of a job, assumed anew for each task, so that changes of IAM apply at once. */
record AssumedRole(JobGateway gateway, Transfers transfers, Job job, JobRequest request, Stop stop)
    implements Role {

  /** With pauses that double, a task outlasts about half a minute of trouble. */
  private static final int ATTEMPTS = 9;

  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
  private static final int MESSAGE_CHARS_MAX = 512;

  static JobRunner.Roles of(JobGateway gateway, Transfers transfers) {
    return (job, request, stop) -> new AssumedRole(gateway, transfers, job, request, stop);
  }

  private RoleRequests assume() {
    if (!gateway.admission().serves(job.account())) {
      throw new JobException(S3Error.AccountProblem.code(), "The job's account is suspended.");
    }
    var purpose = S3Roles.Purpose.job(gateway.region(), job.account(), job.id());
    return gateway
        .roles()
        .assume(request.roleArn(), purpose)
        .map(role -> new RoleRequests(gateway, transfers, role, stop))
        .orElseThrow(
            () ->
                new JobException(
                    S3Error.AccessDenied.code(),
                    "Could not assume the IAM role: it does not exist, or does not trust %s: %s"
                        .formatted(purpose.service(), request.roleArn())));
  }

  /**
   * Sends requests without which the job cannot go on. A refusal becomes a {@link JobException}.
   *
   * @param doing begins the reason of that
   */
  <T> T require(String doing, Function<RoleRequests, T> requests) {
    try {
      return requests.apply(assume());
    } catch (S3Exception refused) {
      throw mayPass(refused) ? refused : failure(doing, refused);
    }
  }

  static JobException failure(String doing, S3Exception refused) {
    // The name of the principal would leave no room for the action that it lacks.
    var message = message(refused).replaceFirst("^User: \\S+ is ", "the role is ");
    return new JobException(refused.error().code(), doing + " failed: " + message);
  }

  /** Whether the same request may succeed later. */
  private static boolean mayPass(S3Exception refused) {
    var error = refused.error();
    return (error.status() >= 500 && error != S3Error.NotImplemented)
        || error == S3Error.ConditionalRequestConflict;
  }

  private static String message(S3Exception refused) {
    var message = Optional.ofNullable(refused.getMessage()).orElse(refused.error().message());
    return message.substring(0, Math.min(message.length(), MESSAGE_CHARS_MAX));
  }

  @Override
  public void requireDestinations() {
    assume();
    request.report().map(Report::destination).ifPresent(this::requireReport);
    if (request.manifest() instanceof Manifest.Generated generated) {
      generated
          .output()
          .ifPresent(
              output ->
                  objects().requireWritable(output, output.folder(job.id()) + "manifest.json"));
    }
    if (request.operation() instanceof JobOperation.Copy copy) {
      var target = gateway.buckets().find(copy.bucket()).toCompletableFuture().join();
      if (target.filter(bucket -> bucket.arn().equals(copy.bucketArn())).isEmpty()) {
        throw new JobException(
            S3Error.NoSuchBucket.code(), "The TargetResource does not exist: " + copy.bucketArn());
      }
    }
  }

  /** A report that fails after the tasks takes their errors with it. */
  private void requireReport(Destination to) {
    CompletionReport.sampleKeys(to, job.id()).forEach(key -> objects().requireWritable(to, key));
  }

  @Override
  public void requireSource(String bucket) {
    var operation = request.operation();
    if (BucketNames.kindOf(bucket) == BucketKind.DIRECTORY
        && !(operation instanceof JobOperation.Copy
            || operation instanceof JobOperation.Reencrypt)) {
      throw new JobException(
          S3Error.InvalidRequest.code(),
          "Directory buckets support only S3PutObjectCopy and re-encryption.");
    }
    if (operation instanceof JobOperation.Change change && change.locks()) {
      var read = Request.of("GET", bucket, "").asking("object-lock", "");
      require("Reading the Object Lock of " + bucket, requests -> requests.send(read));
    }
  }

  @Override
  public RoleObjects objects() {
    return new RoleObjects(this, gateway, transfers);
  }

  @Override
  public Optional<Callable<TaskResult>> admit(Task task) {
    var requests = assume();
    try {
      gateway.admission().admit(requests.role(), "s3");
    } catch (S3Exception limited) {
      return Optional.empty();
    }
    return Optional.of(() -> run(task, requests));
  }

  private TaskResult run(Task task, RoleRequests first) throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        var requests = attempt == 1 ? first : assume();
        return new TaskResult(
            task, 200, "", new TaskRequests(requests, task).run(request.operation()));
      } catch (JobException noRole) {
        return new TaskResult(task, 403, noRole.code(), String.valueOf(noRole.getMessage()));
      } catch (RuntimeException failed) {
        var refused = S3Errors.forClient(failed);
        if (attempt == ATTEMPTS || !mayPass(refused) || stop.isCancelled()) {
          var error = refused.error();
          return new TaskResult(task, error.status(), error.code(), message(refused));
        }
      }
      Thread.sleep(FIRST_PAUSE.multipliedBy(1L << (attempt - 1)));
    }
  }
}
