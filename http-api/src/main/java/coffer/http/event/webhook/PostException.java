package coffer.http.event.webhook;

import coffer.http.error.S3Errors;
import coffer.stage.Reason;
import coffer.trust.Authorities;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.apache.hc.client5.http.ClientProtocolException;
import org.apache.hc.client5.http.utils.DateUtils;
import org.apache.hc.core5.http.MessageConstraintException;

/** Why an endpoint has not taken an event. It never quotes the answer, which may echo a token. */
public final class PostException extends IOException {
  private static final long serialVersionUID = 1L;

  /** With these an endpoint that works refuses one message. */
  private static final Set<Integer> ABOUT_EVENT = Set.of(400, 409, 413, 415, 422);

  /** With these an endpoint may say when it takes requests again. */
  private static final Set<Integer> OVERLOADED = Set.of(429, 503);

  private static final Pattern SECONDS = Pattern.compile("\\d{1,18}");
  private static final Duration PAUSE_MAX = Duration.ofMinutes(5);

  private final boolean aboutEvent;
  private final Duration pause;

  private PostException(String reason, boolean aboutEvent, Duration pause) {
    super(reason);
    this.aboutEvent = aboutEvent;
    this.pause = pause;
  }

  /**
   * @param retryAfter the header of that name; empty if there is none
   * @param now by which a date in it is read
   */
  static PostException ofStatus(int status, String retryAfter, Instant now) {
    var redirect = status / 100 == 3 ? ", and redirects are not followed" : "";
    return new PostException(
        "it answered with status " + status + redirect,
        ABOUT_EVENT.contains(status),
        OVERLOADED.contains(status) ? pauseIn(retryAfter, now) : Duration.ZERO);
  }

  private static Duration pauseIn(String retryAfter, Instant now) {
    long seconds =
        SECONDS.matcher(retryAfter).matches()
            ? Long.parseLong(retryAfter)
            : Optional.ofNullable(DateUtils.parseStandardDate(retryAfter))
                .map(date -> date.getEpochSecond() - now.getEpochSecond())
                .orElse(0L);
    return Duration.ofSeconds(Math.clamp(seconds, 0, PAUSE_MAX.toSeconds()));
  }

  /** Puts the failure of a stage into words. */
  public static PostException of(Throwable failure) {
    var cause = S3Errors.cause(failure);
    return cause instanceof PostException known
        ? known
        : new PostException(reason(cause), false, Duration.ZERO);
  }

  private static String reason(Throwable failure) {
    return switch (failure) {
      case TimeoutException _, SocketTimeoutException _ -> "it did not answer in time";
      case ClientProtocolException _, MessageConstraintException _ -> "its answer is not HTTP";
      case SSLException _ when Authorities.isRefusal(failure) ->
          "its certificate is not trusted, has expired, or is for another host";
      case SSLException _ -> "the TLS connection failed";
      case ConnectException _ -> "connection refused";
      case NoRouteToHostException _ -> "its host cannot be reached";
      case UnknownHostException _ -> "the name of its host is unknown";
      case IOException _ -> "it closed the connection without an answer in HTTP";
      default -> Reason.kind(failure);
    };
  }

  /** A phrase that can follow a colon. */
  public String reason() {
    return String.valueOf(getMessage());
  }

  /** How long the endpoint has asked to be left alone; mostly zero. */
  Duration pause() {
    return pause;
  }

  /** Whether other events may well be taken. */
  boolean isAboutEvent() {
    return aboutEvent;
  }
}
