package coffer.node.cluster.trace;

import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The requests that a trace shows: those that meet all conditions.
 *
 * @param status such as {@code 404,5xx}
 * @param minMs the time that the request or one of its steps must take
 * @param alone whether to leave out the other nodes
 */
public record TraceFilter(
    @Nullable String bucket, @Nullable String status, long minMs, boolean alone) {
  private static final Pattern BUCKET = Pattern.compile("[A-Za-z0-9._-]{1,255}");
  private static final Pattern STATUSES =
      Pattern.compile("[1-5](\\d\\d|xx)(,[1-5](\\d\\d|xx)){0,31}");
  private static final long MS_MAX = Duration.ofDays(1).toMillis();

  /**
   * Checks the conditions.
   *
   * @throws IllegalArgumentException for one that no request could meet
   */
  public TraceFilter {
    if (bucket != null && !BUCKET.matcher(bucket).matches()) {
      throw new IllegalArgumentException("the bucket must be a name, without a key or a wildcard");
    }
    if (status != null && !STATUSES.matcher(status).matches()) {
      throw new IllegalArgumentException("the status must be like 404, 5xx or 403,5xx");
    }
    if (minMs < 0 || minMs > MS_MAX) {
      throw new IllegalArgumentException("the duration must be between 0 and one day");
    }
  }

  TraceFilter forOneNode() {
    return new TraceFilter(bucket, status, minMs, true);
  }

  /** Whether the bucket and the status are wanted. */
  boolean selects(AnsweredRequest request) {
    return (bucket == null || request.bucket().filter(bucket::equals).isPresent())
        && (status == null
            || status.contains(Integer.toString(request.status()))
            || status.contains(request.status() / 100 + "xx"));
  }

  /** A step counts by itself, since a quorum or a hedge may have hidden it from the client. */
  boolean isLongEnough(AnsweredRequest request) {
    long least = Duration.ofMillis(minMs).toNanos();
    return request.total().toNanos() >= least
        || request.timeline().times().stream().anyMatch(time -> time.nanos() >= least);
  }
}
