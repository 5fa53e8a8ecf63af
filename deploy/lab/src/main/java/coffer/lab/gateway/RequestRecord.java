package coffer.lab.gateway;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * One attempt of a request, as the gateway saw it.
 *
 * @param begin arrival of the request's head
 * @param zone that the request was for; empty if it reached none
 * @param invocation the same for all attempts of a request: the id that AWS SDKs send, otherwise
 *     one that {@link Attempts} gave
 * @param attempt from 1
 * @param attemptsMax the client's own limit; 0 if it sends none
 * @param status of HTTP; 0 if there was no answer
 * @param error code of S3, or one of {@link #NO_ANSWER}, {@link #RESET}, {@link #CLIENT_CLOSED};
 *     empty if there was none
 * @param sent bytes of the request's body that were passed on
 * @param received bytes of the response's body that were passed on
 * @param faults that touched the request
 * @param client its User-Agent
 * @param change what it does to objects if S3 carries it out
 */
public record RequestRecord(
    Instant begin,
    Duration latency,
    String zone,
    S3Call call,
    String invocation,
    int attempt,
    int attemptsMax,
    int status,
    String error,
    String etag,
    long sent,
    long received,
    List<String> faults,
    String client,
    Change change,
    CustomerKey customerKey) {
  /** The connection was held without an answer. */
  public static final String NO_ANSWER = "NoAnswer";

  /** The connection ended before the response did. */
  public static final String RESET = "ConnectionReset";

  /** The client closed the connection before the response had ended. */
  public static final String CLIENT_CLOSED = "ClientClosed";

  /**
   * The operations with which programs find out whether a bucket is there, or see that it is not.
   */
  private static final Set<String> BUCKET_PROBES =
      Set.of("HeadBucket", "GetBucketLocation", "DeleteBucket");

  /**
   * Whether the attempt failed: an error of the service, also after the status 200, a refusal, or
   * no whole response. Errors on which programs build, such as NoSuchKey and PreconditionFailed,
   * are neither failures nor {@linkplain #succeeded successes}.
   */
  public boolean failed() {
    return switch (status) {
      case 0 -> true;
      case 404, 405, 409, 412, 416 -> error.equals(RESET) || conflicted() || !isAnswer();
      default -> status >= 400 || (!error.isEmpty() && !stoppedReading());
    };
  }

  /**
   * Whether a fault answered with a conflict. No other writer has won, so the change is lost unless
   * the application repeats it.
   */
  public boolean conflicted() {
    return error.equals(ServiceError.CONFLICT.code()) && !faults.isEmpty();
  }

  /**
   * Whether the client was told that the state of the bucket or object does not allow the request.
   * That is what a retry meets when the first attempt has changed that state.
   */
  public boolean refused() {
    return switch (status) {
      case 404, 409, 412 -> !error.equals(RESET) && !error.equals(CLIENT_CLOSED) && !conflicted();
      default -> error.equals("InvalidWriteOffset");
    };
  }

  /** Whether S3 did what was asked. */
  public boolean succeeded() {
    return status < 400 && !failed();
  }

  /** Whether a whole response says that S3 did what was asked. */
  public boolean acknowledged() {
    return succeeded() && error.isEmpty();
  }

  /** Only the condition of a write has an answer other than success. */
  private boolean isAnswer() {
    if (call.isWrite()) {
      return status == 412
          || error.equals("ConditionalRequestConflict")
          || (error.equals("NoSuchKey") && call.operation().equals("PutObject"));
    }
    return !error.equals("NoSuchBucket") || BUCKET_PROBES.contains(call.operation());
  }

  /** Clients may stop reading an object; that is a failure only if a fault made them. */
  private boolean stoppedReading() {
    return error.equals(CLIENT_CLOSED) && faults.isEmpty() && !call.isWrite();
  }

  public Instant end() {
    return begin.plus(latency);
  }
}
