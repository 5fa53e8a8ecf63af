package coffer.http.declared;

import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import java.io.Serial;
import java.util.function.Supplier;

/** The refusal of a declaration, which would be refused again if it were repeated. */
public final class Refusal extends RuntimeException {
  @Serial private static final long serialVersionUID = 1L;

  Refusal(String message) {
    super(message, null, false, false);
  }

  /** Whether an error with this HTTP status is final. */
  static boolean isFinal(int status) {
    return status < 500 || status == 501;
  }

  /** Runs a step of S3, and turns its final errors into refusals. */
  static <T> T ofS3(Supplier<T> step) {
    try {
      return step.get();
    } catch (RuntimeException failure) {
      if (S3Errors.cause(failure) instanceof S3Exception refused
          && isFinal(refused.error().status())) {
        throw new Refusal(String.valueOf(refused.getMessage()));
      }
      throw failure;
    }
  }

  public String sentence() {
    return String.valueOf(getMessage());
  }
}
