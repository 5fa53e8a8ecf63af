package coffer.http.control;

import coffer.http.batch.request.JobRequest;
import coffer.http.batch.request.JobSchema;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.JobAccess;
import coffer.http.s3.access.S3Roles;
import coffer.http.wire.Query;
import coffer.http.wire.S3Response;
import coffer.store.job.Job;
import coffer.store.job.JobStatus;
import coffer.store.job.Jobs;
import java.time.Clock;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** The calls of the jobs API. An account sees only its own jobs. */
final class JobCalls {
  /** A call may hold all jobs of its account in memory. */
  private static final int CALLS_MAX = 8;

  private static final long WAIT_SECONDS_MAX = 5;
  private static final int REASON_CHARS_MAX = 256;
  private static final Pattern TOKEN = Pattern.compile("[0-9a-f]{16}-[-0-9a-f]{36}");

  private final Jobs jobs;
  private final Access access;
  private final S3Roles roles;
  private final String region;
  private final Clock clock;
  private final Semaphore calls = new Semaphore(CALLS_MAX, true);

  JobCalls(Jobs jobs, Access access, S3Roles roles, String region, Clock clock) {
    this.jobs = jobs;
    this.access = access;
    this.roles = roles;
    this.region = region;
    this.clock = clock;
  }

  CompletionStage<S3Response> create(ControlCall call) {
    return call.body(JobRequest.BYTES_MAX)
        .thenCompose(body -> blocking(() -> create(call, JobRequest.read(body))));
  }

  private S3Response create(ControlCall call, JobRequest request) {
    var job = request.job(call.account(), clock.instant());
    var purpose = S3Roles.Purpose.job(region, job.account(), job.id());
    access.authorizeJob(call.call(), "CreateJob", "*", JobAccess.creating(job));
    if (!job.tags().isEmpty()) {
      access.authorizeJob(call.call(), "PutJobTagging", purpose.arn(), JobAccess.creating(job));
    }
    roles.requirePassing(call.call(), request.roleArn(), purpose);
    var body = request.bytes();
    var stored = jobs.request(job);
    if (stored.isEmpty()) {
      requireNew(job, request);
      stored = jobs.create(job, body) ? Optional.of(body) : jobs.request(job);
    }
    if (stored.filter(first -> Arrays.equals(first, body)).isEmpty()) {
      throw new S3Exception(S3Error.IdempotencyException);
    }
    return JobAnswers.created(job, request);
  }

  private void requireNew(Job job, JobRequest request) {
    if (request
        .operation()
        .retainUntil()
        .filter(end -> !end.isAfter(clock.instant()))
        .isPresent()) {
      throw invalid("The retain until date must be in the future!");
    }

    if (jobs.unfinished(job.account()).size() >= Jobs.OPEN_MAX) {
      throw new S3Exception(
          S3Error.TooManyRequestsException,
          "The account has " + Jobs.OPEN_MAX + " jobs that have not ended. Cancel some, or wait.");
    }
  }

  CompletionStage<S3Response> describe(ControlCall call) {
    return blocking(
        () -> {
          var job = authorized(call, "DescribeJob", UnaryOperator.identity());
          var request = jobs.request(job).orElseThrow(JobCalls::missing);
          return JobAnswers.described(job, JobRequest.read(request), region);
        });
  }

  CompletionStage<S3Response> list(ControlCall call) {
    access.authorizeIdentity(call.call(), "s3:ListJobs", "*");
    var query = call.call().request().query();
    var statuses = statuses(query);
    int limit = AccessPointLists.limit(query);
    var after = query.first("nextToken");
    if (after.filter(TOKEN.asMatchPredicate().negate()).isPresent()) {
      throw new S3Exception(S3Error.InvalidNextTokenException);
    }
    return blocking(
        () -> {
          var listed =
              jobs.of(call.account()).stream()
                  .filter(job -> statuses.isEmpty() || statuses.contains(job.status()))
                  .filter(job -> after.isEmpty() || token(job).compareTo(after.get()) < 0)
                  .sorted(Comparator.comparing(JobCalls::token).reversed())
                  .toList();
          return listed.size() <= limit
              ? JobAnswers.listed(listed, Optional.empty())
              : JobAnswers.listed(
                  listed.subList(0, limit), Optional.of(token(listed.get(limit - 1))));
        });
  }

  /** The place of a job in listings, which begin with the newest. */
  private static String token(Job job) {
    return HexFormat.of().toHexDigits(job.createdMillis()) + "-" + job.id();
  }

  private static Set<JobStatus> statuses(Query query) {
    var statuses = EnumSet.noneOf(JobStatus.class);
    for (var parameter : query.parameters()) {
      if (parameter.name().equals("jobStatuses")) {
        statuses.add(
            status(parameter.value())
                .orElseThrow(() -> invalid("jobStatuses has a value that is no status of jobs.")));
      }
    }
    return statuses;
  }

  private static Optional<JobStatus> status(String name) {
    return Arrays.stream(JobStatus.values()).filter(one -> one.name().equals(name)).findFirst();
  }

  CompletionStage<S3Response> updatePriority(ControlCall call) {
    var text = call.call().request().query().first("priority").orElse("");
    if (!text.matches("[0-9]{1,10}") || Long.parseLong(text) > Integer.MAX_VALUE) {
      throw invalid("priority must be from 0 to " + Integer.MAX_VALUE + ".");
    }
    int priority = Integer.parseInt(text);
    return change(
        call,
        "UpdateJobPriority",
        asked -> asked.givingPriority(priority),
        job -> job.withPriority(priority),
        JobAnswers::priority);
  }

  CompletionStage<S3Response> updateStatus(ControlCall call) {
    var query = call.call().request().query();
    var asked =
        query
            .first("requestedJobStatus")
            .flatMap(JobCalls::status)
            .filter(status -> status == JobStatus.Ready || status == JobStatus.Cancelled)
            .orElseThrow(() -> invalid("requestedJobStatus must be Ready or Cancelled."));
    var reason = query.first("statusUpdateReason").orElse("");
    if (reason.length() > REASON_CHARS_MAX) {
      throw invalid("statusUpdateReason must have at most " + REASON_CHARS_MAX + " characters.");
    }
    return change(
        call,
        "UpdateJobStatus",
        UnaryOperator.identity(),
        job ->
            job.requested(asked, reason, clock.instant())
                .orElseThrow(() -> invalid("Requested job status forbidden")),
        JobAnswers::status);
  }

  CompletionStage<S3Response> getTags(ControlCall call) {
    return blocking(
        () -> JobAnswers.tags(authorized(call, "GetJobTagging", UnaryOperator.identity())));
  }

  CompletionStage<S3Response> putTags(ControlCall call) {
    return call.body(JobSchema.PUT_JOB_TAGGING)
        .thenApply(body -> JobRequest.tags(body.child("Tags").orElseThrow()))
        .thenCompose(tags -> replaceTags(call, "PutJobTagging", tags));
  }

  CompletionStage<S3Response> deleteTags(ControlCall call) {
    return replaceTags(call, "DeleteJobTagging", Map.of());
  }

  private CompletionStage<S3Response> replaceTags(
      ControlCall call, String action, Map<String, String> tags) {
    return change(
        call,
        action,
        asked -> asked.givingTags(tags),
        job -> job.withTags(tags),
        _ -> S3Response.xml(200, ControlAnswer.result(action).bytes()));
  }

  /** Policies are asked again about the very state that is changed. */
  private CompletionStage<S3Response> change(
      ControlCall call,
      String action,
      UnaryOperator<JobAccess> asked,
      UnaryOperator<Job> change,
      Function<Job, S3Response> answer) {
    return blocking(
        () ->
            jobs.change(
                    authorized(call, action, asked),
                    job -> {
                      authorize(call, action, asked.apply(JobAccess.to(job)));
                      return Optional.of(change.apply(job));
                    })
                .map(answer)
                .orElseThrow(JobCalls::missing));
  }

  private Job authorized(ControlCall call, String action, UnaryOperator<JobAccess> asked) {
    var job = jobs.find(call.account(), call.subject());
    authorize(call, action, asked.apply(job.map(JobAccess::to).orElse(JobAccess.NONE)));
    return job.orElseThrow(JobCalls::missing);
  }

  private void authorize(ControlCall call, String action, JobAccess asked) {
    access.authorizeJob(
        call.call(), action, Job.arn(region, call.account(), call.subject()), asked);
  }

  private CompletionStage<S3Response> blocking(Supplier<S3Response> call) {
    return CompletableFuture.supplyAsync(
        () -> {
          acquire();
          try {
            return call.get();
          } finally {
            calls.release();
          }
        },
        task -> Thread.ofVirtual().name("coffer-job-call").start(task));
  }

  private void acquire() {
    try {
      if (calls.tryAcquire(WAIT_SECONDS_MAX, TimeUnit.SECONDS)) {
        return;
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    throw new S3Exception(S3Error.SlowDown);
  }

  /** As recorded on AWS, whose model has other errors. */
  private static S3Exception missing() {
    return invalid("Job not found");
  }

  private static S3Exception invalid(String message) {
    return new S3Exception(S3Error.InvalidRequest, message);
  }
}
