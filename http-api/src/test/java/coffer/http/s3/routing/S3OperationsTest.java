package coffer.http.s3.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.Unreachable;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.fakes.InMemoryBuckets;
import coffer.http.fakes.Samples;
import coffer.http.s3.routing.Route.Kinds;
import coffer.http.s3.routing.Route.Support;
import coffer.stage.StageFailure;
import coffer.store.object.Objects;
import coffer.store.object.Uploads;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class S3OperationsTest {
  /**
   * Operations that authorize the caller after reading the body, since policies can have conditions
   * on it; without a valid body they fail earlier.
   */
  private static final Set<String> DECIDES_LATER =
      Set.of(
          "DeleteObjects",
          "PostObject",
          "PutObjectLegalHold",
          "PutObjectRetention",
          "PutObjectTagging",
          "UpdateObjectEncryption");

  private static Stream<String> operations() {
    return routes().map(Route::operation);
  }

  private static Stream<Route> routes() {
    var buckets = new InMemoryBuckets();
    buckets.put(Samples.bucket(Samples.GENERAL));
    var clock = Clock.fixed(Samples.NOW, ZoneOffset.UTC);
    return Tables.of(buckets, Unreachable.of(Objects.class), Unreachable.of(Uploads.class), clock)
        .stream()
        .filter(route -> route.support() != Support.UNSUPPORTED && route.kinds() != Kinds.DIRECTORY)
        .filter(route -> !DECIDES_LATER.contains(route.operation()));
  }

  /**
   * A caller with all permissions except those of the row is denied, and one with only those is
   * not.
   */
  @ParameterizedTest
  @MethodSource("operations")
  void operationRequiresActionsOfItsRow(String operation) {
    var route = routes().filter(row -> row.operation().equals(operation)).findFirst().orElseThrow();
    assertTrue(isDenied(route, "s3:" + route.actions().replace(", ", "\",\"s3:")));
    assertFalse(isDenied(route, "s3:GetJobTagging"));
  }

  /** The operations for which SDKs check responses with status 200 for an error. */
  @Test
  void copiesAndCompletedUploadsAreLongRunning() {
    assertEquals(
        Set.of("CopyObject", "UploadPartCopy", "CompleteMultipartUpload"),
        routes()
            .filter(route -> route.handler().isLongRunning())
            .map(Route::operation)
            .collect(Collectors.toSet()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void listingLeavesOutAZoneOnlyOnRequest(boolean partial) {
    var buckets = new InMemoryBuckets();
    buckets.loseZone();
    var clock = Clock.fixed(Samples.NOW, ZoneOffset.UTC);
    var route =
        Tables.of(buckets, Unreachable.of(Objects.class), Unreachable.of(Uploads.class), clock)
            .stream()
            .filter(row -> row.operation().equals("ListDirectoryBuckets"))
            .findFirst()
            .orElseThrow();
    var headers = partial ? Map.of("x-coffer-partial-listing", "true") : Map.<String, String>of();
    var listed = route.handle(Samples.call(Samples.root(), "GET", "/", headers));
    assertEquals(
        partial, listed.handle((_, failure) -> failure == null).toCompletableFuture().join());
  }

  private static boolean isDenied(Route route, String actions) {
    var policy =
        "{\"Version\":\"2012-10-17\",\"Statement\":["
            + "{\"Effect\":\"Allow\",\"Action\":[\"s3:*\",\"s3:"
            + route.actions().replace(", ", "\",\"s3:")
            + "\"],\"Resource\":\"*\"},"
            + "{\"Effect\":\"Deny\",\"Action\":[\""
            + actions
            + "\"],\"Resource\":\"*\"}]}";
    var target =
        switch (route.target()) {
          case SERVICE -> "/";
          case BUCKET -> "/" + Samples.GENERAL;
          case OBJECT -> "/" + Samples.GENERAL + "/key";
        };
    var subresource = route.subresource().isEmpty() ? "" : "?" + route.subresource();
    var caller = Samples.iam(Samples.user("most", policy));
    var call = Samples.call(caller, route.method(), target + subresource, Map.of());
    return CompletableFuture.completedFuture(call)
        .thenCompose(route.handler()::handle)
        .handle((answer, failure) -> failure != null && isDenied(StageFailure.cause(failure)))
        .join();
  }

  private static boolean isDenied(Throwable failure) {
    return failure instanceof S3Exception refused && refused.error() == S3Error.AccessDenied;
  }
}
