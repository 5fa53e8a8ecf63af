package coffer.http.error;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class S3ErrorsTest {
  /** A gateway of release 0.2.0 looks the name up among the S3 errors. */
  @ParameterizedTest
  @EnumSource
  void failureHasTheSameErrorOnOlderGateways(Failure failure) {
    var error = S3Errors.forClient(new StoreException(failure)).error();
    assertEquals(S3Error.valueOf(failure.wireName()), error);
    assertEquals(failure, Failure.ofWireName(error.name()));
    assertEquals(error.status() < 500, failure.isRefusal());
  }

  @ParameterizedTest
  @EnumSource
  void defaultMessageIsThatOfAws(Failure failure) {
    var refused = S3Errors.forClient(new StoreException(failure));
    assertEquals(refused.error().message(), refused.getMessage());
  }

  @Test
  void specificMessageAndDetailsAreKept() {
    var full = new StoreException(Failure.UNAVAILABLE, "The disk is full.", Map.of("Key", "a"));
    var refused = S3Errors.forClient(new CompletionException(full));
    assertEquals(S3Error.ServiceUnavailable, refused.error());
    assertEquals("The disk is full.", refused.getMessage());
    assertEquals(Map.of("Key", "a"), refused.details());
  }

  @Test
  void unexpectedFailureRevealsNothing() {
    var refused = S3Errors.forClient(new IllegalStateException("a secret"));
    assertEquals(S3Error.InternalError, refused.error());
    assertEquals(S3Error.InternalError.message(), refused.getMessage());
  }
}
