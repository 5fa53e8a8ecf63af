package coffer.http.fakes;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import org.junit.jupiter.api.function.Executable;

/** Refusals as a client gets them, whether the front end or the store's model refused. */
public final class Refusals {
  private Refusals() {}

  public static S3Exception refusalOf(Executable action) {
    var thrown = assertThrows(RuntimeException.class, action);
    return assertInstanceOf(S3Exception.class, S3Errors.cause(thrown));
  }
}
