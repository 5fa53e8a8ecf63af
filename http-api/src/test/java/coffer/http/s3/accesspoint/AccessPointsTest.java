package coffer.http.s3.accesspoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.fakes.EmptyServices;
import coffer.http.fakes.Samples;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Request.Via;
import coffer.kms.ring.KeyRing.Write;
import coffer.kms.ring.MemoryKeyRing;
import coffer.stage.StageFailure;
import coffer.store.accesspoint.AccessPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AccessPointsTest {
  private static final AccessPoint POINT = Samples.accessPoint("point", Samples.GENERAL);
  private static final String DIRECTORY = "point--zone1-az1--xa-s3";

  private final AccessPoints points = EmptyServices.points();

  private static <T> T done(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private static S3Error refusal(Runnable call) {
    var failure = assertThrows(RuntimeException.class, call::run);
    var cause = failure instanceof CompletionException ? StageFailure.cause(failure) : failure;
    return ((S3Exception) cause).error();
  }

  @ParameterizedTest
  @CsvSource({
    "abc, true",
    "ab, false",
    "Abc, false",
    "a_b, false",
    "a.b, false",
    "-ab, false",
    "ab-, false",
    "abc-s3alias, false",
    "point--zone1-az1--xa-s3, true",
    "ab--zone1-az1--xa-s3, false",
    "--xa-s3, false",
    "point--xa-s3, false"
  })
  void checksNames(String name, boolean valid) {
    assertEquals(valid, AccessPointNames.valid(name));
  }

  @Test
  void namesHaveAtMostFiftyCharacters() {
    assertEquals(true, AccessPointNames.valid("a".repeat(50)));
    assertEquals(false, AccessPointNames.valid("a".repeat(51)));
    assertEquals(true, AccessPointNames.valid("a".repeat(50) + "--z-a--xa-s3"));
    assertEquals(false, AccessPointNames.valid("a".repeat(51) + "--z-a--xa-s3"));
  }

  private S3Request request(String bucket, String host) {
    return Samples.request("GET", "/" + bucket + "/key", Map.of("host", host));
  }

  @Test
  void aliasHostAndNameLeadToTheBucket() {
    done(points.create(POINT));
    done(points.create(Samples.accessPoint(DIRECTORY, Samples.DIRECTORY)));
    var host = "point-" + Samples.ACCOUNT;
    for (var name : new String[] {"point-s3alias", host}) {
      var resolved = points.resolve(request(name, host + ".localhost"));
      assertEquals(Optional.of(Samples.GENERAL), resolved.bucket());
      assertEquals(Optional.of(new Via(POINT.arn(), name)), resolved.via());
    }
    assertEquals(
        Optional.of(Samples.DIRECTORY), points.resolve(request(DIRECTORY, "localhost")).bucket());
  }

  /** In a path, {@code NAME-ACCOUNT} is an ordinary name of a bucket. */
  @Test
  void otherRequestsStayAsTheyAre() {
    done(points.create(POINT));
    for (var name : new String[] {"point-" + Samples.ACCOUNT, "none-s3alias", "point", "a1"}) {
      var request = request(name, "localhost");
      assertSame(request, points.resolve(request));
      assertSame(request, points.toSource(request, "general"));
    }
  }

  @Test
  void sourceOfCopyIsFoundByArnAndAlias() {
    done(points.create(POINT));
    var request = request("other", "localhost");
    for (var source : new String[] {POINT.arn(), POINT.alias()}) {
      assertEquals(Optional.of(Samples.GENERAL), points.toSource(request, source).bucket());
    }
    var through = points.resolve(request(POINT.alias(), "localhost"));
    assertEquals(Optional.empty(), points.toSource(through, "other").via());
    assertEquals(
        S3Error.NoSuchAccessPoint,
        refusal(() -> points.toSource(request, POINT.arn().replace("s3:us", "s3express:us"))));
  }

  @Test
  void namesAreUniqueInTheirAccount() {
    done(points.create(POINT));
    assertEquals(S3Error.AccessPointAlreadyOwnedByYou, refusal(() -> done(points.create(POINT))));
    done(points.delete(Samples.ACCOUNT, "point"));
    assertEquals(Optional.empty(), points.ofAlias(POINT.alias()));
    done(points.create(POINT));
  }

  @Test
  void bucketWithAccessPointIsKept() {
    done(points.create(POINT));
    var bucket = Samples.bucket(Samples.GENERAL);
    assertEquals(S3Error.BucketHasAccessPointsAttached, refusal(() -> points.requireNone(bucket)));
    done(points.delete(Samples.ACCOUNT, "point"));
    assertSame(bucket, points.requireNone(bucket));
  }

  @Test
  void anAccountHasAtMostTenThousand() {
    var ring = new MemoryKeyRing();
    var rows = new ArrayList<Write>();
    for (int number = 0; number < AccessPoints.OF_ACCOUNT_MAX; number++) {
      rows.add(new Write("access-point/" + Samples.ACCOUNT + "/" + number, 0, new byte[] {1}));
    }
    done(ring.write(rows));
    var full = new AccessPoints(ring);
    assertEquals(S3Error.TooManyAccessPoints, refusal(() -> done(full.create(POINT))));
  }

  @Test
  void listingBeginsAfterAName() {
    for (var name : List.of("ccc", "aaa", "bbb")) {
      done(points.create(Samples.accessPoint(name, Samples.GENERAL)));
    }
    assertEquals(
        List.of("bbb", "ccc"), points.list(Samples.ACCOUNT, "aaa").map(AccessPoint::name).toList());
  }

  @Test
  void accountAboveItsMemoryQuotaCanOnlyDelete() {
    var ring = new MemoryKeyRing();
    var limited = new AccessPoints(ring);
    done(limited.create(POINT));
    ring.bytesMax(2);
    var further = Samples.accessPoint("further", Samples.GENERAL);
    assertEquals(S3Error.TooManyAccessPoints, refusal(() -> done(limited.create(further))));
    done(limited.delete(Samples.ACCOUNT, POINT.name()));
    assertEquals(0, ring.contents().bytes());
  }
}
