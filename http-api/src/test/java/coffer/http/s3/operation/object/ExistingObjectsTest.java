package coffer.http.s3.operation.object;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ExistingObjectsTest {
  private static CompletableFuture<Optional<ObjectInfo>> whenLookupFailsWith(S3Error error) {
    var objects =
        (Objects)
            Proxy.newProxyInstance(
                Objects.class.getClassLoader(),
                new Class<?>[] {Objects.class},
                (self, method, arguments) ->
                    CompletableFuture.failedFuture(new S3Exception(error)));
    return new ExistingObjects(objects)
        .of(Fixtures.GENERAL, "k", Optional.empty())
        .toCompletableFuture();
  }

  @ParameterizedTest
  @EnumSource(names = {"NoSuchKey", "MethodNotAllowed"})
  void deleteMarkerIsNoObject(S3Error error) {
    assertEquals(Optional.empty(), whenLookupFailsWith(error).join());
  }

  /** Otherwise a Deny with a condition on tags would have no effect while the index is busy. */
  @ParameterizedTest
  @EnumSource(names = {"SlowDown", "ServiceUnavailable", "InternalError"})
  void failedLookupIsNotTreatedAsMissing(S3Error error) {
    assertTrue(whenLookupFailsWith(error).isCompletedExceptionally());
  }
}
