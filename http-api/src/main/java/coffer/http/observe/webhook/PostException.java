package coffer.http.observe.webhook;

import coffer.http.error.S3Errors;
import coffer.kms.stage.Reason;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.hc.client5.http.ClientProtocolException;
import org.apache.hc.core5.http.MessageConstraintException;

/** Why an endpoint has not taken an event. It never quotes the answer, which may echo a token. */
public final class PostException extends IOException {
  private static final long serialVersionUID = 1L;

  /** With these an endpoint that works refuses one message. */
  private static final Set<Integer> ABOUT_EVENT = Set.of(400, 409, 413, 415, 422);

  private final boolean aboutEvent;

  private PostException(String reason, boolean aboutEvent) {
    super(reason);
    this.aboutEvent = aboutEvent;
  }

  static PostException ofStatus(int status) {
    var redirect = status / 100 == 3 ? ", and redirects are not followed" : "";
    return new PostException(
        "it answered with status " + status + redirect, ABOUT_EVENT.contains(status));
  }

  /** Puts the failure of a stage into words. */
  public static PostException of(Throwable failure) {
    var cause = S3Errors.cause(failure);
    return cause instanceof PostException known ? known : new PostException(reason(cause), false);
  }

  private static String reason(Throwable failure) {
    return switch (failure) {
      case TimeoutException _ -> "it did not answer in time";
      case ClientProtocolException _, MessageConstraintException _ -> "its answer is not HTTP";
      case SSLException _ when isAboutCertificate(failure) ->
          "its certificate is not trusted, has expired, or is for another host";
      case SSLException _ -> "the TLS connection failed";
      case ConnectException _ -> "connection refused";
      case NoRouteToHostException _ -> "its host cannot be reached";
      case UnknownHostException _ -> "the name of its host is unknown";
      case IOException _ -> "it closed the connection without an answer in HTTP";
      default -> Reason.kind(failure);
    };
  }

  private static boolean isAboutCertificate(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(
            cause ->
                cause instanceof CertificateException
                    || cause instanceof SSLPeerUnverifiedException);
  }

  /** A phrase that can follow a colon. */
  public String reason() {
    return String.valueOf(getMessage());
  }

  /** Whether other events may well be taken. */
  boolean isAboutEvent() {
    return aboutEvent;
  }
}
