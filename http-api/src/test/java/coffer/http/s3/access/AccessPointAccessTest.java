package coffer.http.s3.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.auth.SessionTicket;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.fakes.EmptyServices;
import coffer.http.fakes.FakeKeys;
import coffer.http.fakes.InMemoryBuckets;
import coffer.http.fakes.Samples;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.accesspoint.AccessPoints;
import coffer.stage.StageFailure;
import coffer.store.accesspoint.AccessPoint;
import coffer.store.accesspoint.Scope;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** Requests through access points need the permission of both access point and bucket. */
final class AccessPointAccessTest {
  private static final String DIRECTORY = "point--zone1-az1--xa-s3";
  private static final AccessPoint POINT = Samples.accessPoint("point", Samples.GENERAL);

  private final InMemoryBuckets buckets = new InMemoryBuckets();
  private final AccessPoints points = EmptyServices.points();
  private final Access access =
      new Access(
          buckets,
          new Permissions(),
          Samples.NO_OBJECTS,
          new FakeKeys(),
          "us-east-1",
          Clock.fixed(Samples.NOW, ZoneOffset.UTC),
          points);

  private static String allow(String action, String resource, String condition) {
    return "{\"Version\":\"2012-10-17\",\"Statement\":[{\"Effect\":\"Allow\",\"Principal\":\"*\","
        + "\"Action\":\"%s\",\"Resource\":\"%s\"%s}]}".formatted(action, resource, condition);
  }

  private S3Call call(Caller caller, String method, String target) {
    var request = points.resolve(Samples.request(method, target, Map.of("host", "localhost")));
    return new S3Call(request, caller, Samples.call(caller, method, target, Map.of()).payload());
  }

  private String outcome(S3Call call, String action, Need need) {
    try {
      access.authorize(call, action, need).toCompletableFuture().join();
      return "permitted";
    } catch (CompletionException refused) {
      return ((S3Exception) StageFailure.cause(refused)).error().name();
    }
  }

  @Test
  void bothPoliciesDecide() {
    var alice = Samples.iam(Samples.user("alice"));
    var bucket = Samples.bucket(Samples.GENERAL);
    buckets.put(bucket);
    points.create(POINT).toCompletableFuture().join();
    var get = call(alice, "GET", "/point-s3alias/a/key");
    assertEquals("AccessDenied", outcome(get, "s3:GetObject", Need.READ));
    var own = allow("s3:GetObject", POINT.arn() + "/object/a/*", "");
    points
        .change(Samples.ACCOUNT, "point", point -> point.withPolicy(own))
        .toCompletableFuture()
        .join();
    assertEquals("AccessDenied", outcome(get, "s3:GetObject", Need.READ));
    var delegation =
        ",\"Condition\":{\"StringEquals\":{\"s3:DataAccessPointAccount\":\"000000000000\"}}";
    buckets.put(bucket.withPolicy(Optional.of(allow("s3:*", bucket.arn() + "/*", delegation))));
    assertEquals("permitted", outcome(get, "s3:GetObject", Need.READ));
    assertEquals(
        "AccessDenied", outcome(call(alice, "GET", "/point-s3alias/b"), "s3:GetObject", Need.READ));
    assertEquals(
        "AccessDenied", outcome(call(alice, "GET", "/general/a/key"), "s3:GetObject", Need.READ));
  }

  @Test
  void pointOfDeletedBucketGivesNoAccessToItsSuccessor() {
    buckets.put(Samples.bucket(Samples.GENERAL));
    var earlier =
        new AccessPoint(
            "us-east-1",
            Samples.ACCOUNT,
            "earlier",
            "earlier-s3alias",
            Samples.GENERAL,
            Samples.ACCOUNT,
            "another id",
            0,
            POINT.publicAccess(),
            null,
            Map.of(),
            null);
    points.create(earlier).toCompletableFuture().join();
    var get = call(Samples.root(), "GET", "/earlier-s3alias/key");
    assertEquals("AccessDenied", outcome(get, "s3:GetObject", Need.READ));
  }

  @Test
  void sessionStaysInTheScopeOfItsAccessPoint() {
    buckets.put(Samples.bucket(Samples.DIRECTORY));
    var scope = new Scope(List.of("in/"), List.of("GetObject", "PutObject"));
    points
        .create(Samples.accessPoint(DIRECTORY, Samples.DIRECTORY).withScope(scope))
        .toCompletableFuture()
        .join();
    var session = Samples.session(Samples.user("alice"), DIRECTORY, SessionTicket.Mode.READ_WRITE);
    var in = "/" + DIRECTORY + "/in/key";
    var out = "/" + DIRECTORY + "/out/key";
    assertEquals("permitted", outcome(call(session, "PUT", in), "s3:PutObject", Need.WRITE));
    assertEquals("AccessDenied", outcome(call(session, "PUT", out), "s3:PutObject", Need.WRITE));
    assertEquals(
        "AccessDenied", outcome(call(session, "DELETE", in), "s3:DeleteObject", Need.WRITE));
    var direct = "/" + Samples.DIRECTORY + "/in/key";
    assertEquals("AccessDenied", outcome(call(session, "PUT", direct), "s3:PutObject", Need.WRITE));
  }

  @Test
  void sourceOfCopyIsReadThroughItsOwnAccessPoint() {
    buckets.put(Samples.bucket(Samples.GENERAL));
    points.create(POINT).toCompletableFuture().join();
    var copy = call(Samples.root(), "PUT", "/general/key");
    var source = access.toSource(copy, POINT.arn());
    assertEquals(Optional.of(POINT.arn()), source.request().via().map(via -> via.accessPoint()));
    var found =
        access
            .authorizeSource(source, POINT.arn(), "key", Optional.empty(), "s3:GetObject")
            .toCompletableFuture()
            .join();
    assertEquals(Samples.GENERAL, found.name());
    var missing = POINT.arn() + "x";
    assertEquals(
        S3Error.NoSuchAccessPoint,
        assertThrows(S3Exception.class, () -> access.toSource(copy, missing)).error());
  }
}
