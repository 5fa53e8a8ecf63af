package coffer.bench.wire;

import java.io.IOException;
import java.time.Duration;

/** The error response of a server to a request. */
public final class ErrorResponseException extends IOException {
  private static final long serialVersionUID = 1;
  private static final int TOO_MANY_REQUESTS = 429;

  private final int status;
  private final String code;
  private final Duration retryAfter;

  ErrorResponseException(String request, Connection.Response response) {
    super(request + ": " + response.error());
    this.status = response.status();
    this.code = Client.find(response.error(), "Code").orElse("HTTP " + status);
    this.retryAfter = response.retryAfter();
  }

  /** Returns the error code, or the status of a response without one. */
  public String code() {
    return code;
  }

  /** Whether the server asks for fewer requests. MinIO does that with status 429. */
  public boolean isSlowDown() {
    return code.equals("SlowDown") || status == TOO_MANY_REQUESTS;
  }

  /** Returns the header {@code Retry-After}; zero without it. */
  public Duration retryAfter() {
    return retryAfter;
  }
}
