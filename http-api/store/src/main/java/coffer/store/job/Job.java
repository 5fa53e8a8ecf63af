package coffer.store.job;

import coffer.store.object.TagSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A job as it is stored, and its transitions. Its request has a row of its own.
 *
 * @param operation the name in the API, such as {@code S3PutObjectCopy}
 * @param description may be empty
 * @param priority a higher one runs first
 */
public record Job(
    String account,
    String id,
    String operation,
    String description,
    long createdMillis,
    int priority,
    Map<String, String> tags,
    State state,
    Progress progress) {

  /**
   * The status, and how it came about.
   *
   * @param reason given with the last UpdateJobStatus; may be empty
   * @param suspendedMillis 0 if the job has never waited for a confirmation
   * @param endedMillis 0 until it has ended
   */
  public record State(
      JobStatus status,
      String reason,
      long suspendedMillis,
      long endedMillis,
      List<Cause> failures) {
    public static final State NEW = new State(JobStatus.New, "", 0, 0, List.of());
  }

  /** A FailureCode and its FailureReason. */
  public record Cause(String code, String reason) {
    private static final int REASON_CHARS_MAX = 256;

    public static Cause of(JobException failure) {
      var reason = String.valueOf(failure.getMessage());
      return new Cause(
          failure.code(), reason.substring(0, Math.min(reason.length(), REASON_CHARS_MAX)));
    }
  }

  /**
   * The tasks of a job. Those that are counted are the first ones of its list.
   *
   * @param total the tasks that are stored
   * @param position where the reading of the manifest goes on: empty at its start, null after it
   * @param saved the generated manifest, once it is written
   * @param taskBytes the size of the stored tasks; null in rows that release 0.4.0 has written
   * @param emptyRows of the manifest; null in rows of releases before 0.6.0
   */
  public record Progress(
      long total,
      @Nullable String position,
      @Nullable Saved saved,
      long succeeded,
      long failed,
      long activeMillis,
      @Nullable Long taskBytes,
      @Nullable Long emptyRows) {
    public static final Progress NONE = new Progress(0, "", null, 0, 0, 0, 0L, 0L);

    /** AWS's threshold applies from so many tasks on. */
    private static final int JUDGED_MIN = 1000;

    public long done() {
      return succeeded + failed;
    }

    /** Whether so many tasks have failed that the job fails. */
    public boolean mostlyFailed() {
      return done() >= JUDGED_MIN && failed > succeeded;
    }

    /** The size of the stored tasks, as far as it has been counted. */
    public long countedBytes() {
      return taskBytes == null ? 0 : taskBytes;
    }

    /** The empty rows of the manifest, as far as they have been counted. */
    public long countedEmptyRows() {
      return emptyRows == null ? 0 : emptyRows;
    }

    /** With the next page of the manifest, which is stored in so many bytes. */
    public Progress listed(TaskSource.Page page, long bytes) {
      return new Progress(
          total + page.tasks().size(),
          page.next().orElse(null),
          saved,
          succeeded,
          failed,
          activeMillis,
          countedBytes() + bytes,
          countedEmptyRows() + page.emptyRows());
    }

    public Progress with(Manifest.Location written) {
      var file =
          new Saved(
              written.bucket(), written.key(), written.versionId().orElse(null), written.etag());
      return new Progress(
          total, position, file, succeeded, failed, activeMillis, taskBytes, emptyRows);
    }

    /** With the results of the next tasks. */
    public Progress counted(List<TaskResult> results, long millis) {
      long good = results.stream().filter(TaskResult::succeeded).count();
      return new Progress(
          total,
          position,
          saved,
          succeeded + good,
          failed + results.size() - good,
          activeMillis + millis,
          taskBytes,
          emptyRows);
    }
  }

  /** A {@link Manifest.Location} as it is stored. */
  public record Saved(String bucket, String key, @Nullable String versionId, String etag) {}

  /** Keeps the order of the tags. */
  public Job {
    tags = new TagSet(tags).tags();
  }

  public static String arn(String region, String account, String id) {
    return "arn:aws:s3:" + region + ":" + account + ":job/" + id;
  }

  public JobStatus status() {
    return state.status();
  }

  public Job withPriority(int changed) {
    return new Job(
        account, id, operation, description, createdMillis, changed, tags, state, progress);
  }

  public Job withTags(Map<String, String> changed) {
    return new Job(
        account, id, operation, description, createdMillis, priority, changed, state, progress);
  }

  public Job with(Progress changed) {
    return new Job(
        account, id, operation, description, createdMillis, priority, tags, state, changed);
  }

  private Job with(State changed) {
    return new Job(
        account, id, operation, description, createdMillis, priority, tags, changed, progress);
  }

  /** The job in another status. */
  public Job in(JobStatus next, Instant now) {
    return in(next, state.reason(), state.failures(), now);
  }

  private Job in(JobStatus next, String reason, List<Cause> failures, Instant now) {
    return with(
        new State(
            next,
            reason,
            next == JobStatus.Suspended ? now.toEpochMilli() : state.suspendedMillis(),
            next.ended() ? now.toEpochMilli() : 0,
            failures));
  }

  /**
   * The job after UpdateJobStatus; empty if its status forbids that.
   *
   * @param asked Ready or Cancelled
   */
  public Optional<Job> requested(JobStatus asked, String reason, Instant now) {
    Optional<JobStatus> next =
        switch (status()) {
          case Suspended -> Optional.of(asked);
          case New, Preparing, Ready -> Optional.of(asked).filter(JobStatus.Cancelled::equals);
          case Active, Pausing, Paused ->
              Optional.of(JobStatus.Cancelling).filter(_ -> asked == JobStatus.Cancelled);
          case Completing, Complete, Cancelling, Cancelled, Failing, Failed -> Optional.empty();
        };
    return next.map(status -> in(status, reason, state.failures(), now));
  }

  /** The job in another status, with one more reason for failure. */
  public Job failed(JobStatus next, Cause cause, Instant now) {
    var causes = new ArrayList<>(state.failures());
    if (!causes.contains(cause)) {
      causes.add(cause);
    }
    return in(next, state.reason(), List.copyOf(causes), now);
  }
}
