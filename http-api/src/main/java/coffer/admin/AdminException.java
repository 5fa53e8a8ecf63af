package coffer.admin;

import coffer.iam.IamException;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import coffer.store.StoreException;
import java.io.IOException;
import java.io.Serial;
import java.io.UncheckedIOException;
import org.slf4j.LoggerFactory;

/**
 * A call of the admin API that was refused or failed. The message is for the operator, and has no
 * secret.
 */
public final class AdminException extends RuntimeException {
  /** The code if the node has no such operation. */
  public static final String NOT_SUPPORTED = "NotSupported";

  /** The code if no node answered, or its answer was cut off. */
  public static final String UNREACHABLE = "NodeUnreachable";

  /** The code if the caller may not make the call. */
  public static final String ACCESS_DENIED = "AccessDenied";

  @Serial private static final long serialVersionUID = 1L;

  private final int status;
  private final String code;

  /** An error as JSON. */
  public record Body(int status, String code, String message) {
    public AdminException exception() {
      return new AdminException(status, code, message);
    }
  }

  /** Creates an error with an HTTP status, and a code that programs can tell it by. */
  public AdminException(int status, String code, String message) {
    super(message, null, false, false);
    this.status = status;
    this.code = code;
  }

  public static AdminException invalid(String message) {
    return new AdminException(400, "InvalidArgument", message);
  }

  public static AdminException denied(String message) {
    return new AdminException(403, ACCESS_DENIED, message);
  }

  public static AdminException notFound(String message) {
    return new AdminException(404, "NotFound", message);
  }

  /** The request is understood, but the store's present state does not allow it. */
  public static AdminException conflict(String message) {
    return new AdminException(409, "Conflict", message);
  }

  public static AdminException unavailable(String message) {
    return new AdminException(503, "ServiceUnavailable", message);
  }

  public static AdminException notSupported(String message) {
    return new AdminException(501, NOT_SUPPORTED, message);
  }

  public static AdminException unreachable(String message) {
    return new AdminException(502, UNREACHABLE, message);
  }

  /** What a client is told of a failure. Logs those that are defects. */
  public static AdminException of(Throwable failure) {
    return switch (StageFailure.cause(failure)) {
      case AdminException known -> known;
      case IamException refused ->
          new AdminException(refused.code().status(), refused.code().name(), Reason.of(refused));
      case StoreException refused ->
          new AdminException(
              refused.failure().isRefusal() ? 400 : 503,
              refused.failure().wireName(),
              Reason.of(refused));
      case IOException _, UncheckedIOException _ ->
          new AdminException(500, "InternalError", Reason.of(failure));
      default -> {
        LoggerFactory.getLogger(AdminException.class)
            .error("a call of the admin API failed", failure);
        yield new AdminException(
            500, "InternalError", "an internal error occurred on the node: see its log");
      }
    };
  }

  public int status() {
    return status;
  }

  public String code() {
    return code;
  }

  public Body body() {
    return new Body(status, code, String.valueOf(getMessage()));
  }
}
