package coffer.http.s3.operation.object;

import static coffer.http.fakes.Refusals.refusalOf;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Headers;
import coffer.http.wire.Query;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketConfiguration;
import coffer.store.bucket.BucketKind;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.ObjectInfo;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.function.Executable;

/** Sample buckets, objects and requests for the tests of this package. */
public final class Fixtures {
  public static final String ACCOUNT = "000000000000";
  public static final Instant MODIFIED = Instant.parse("2026-11-21T06:00:00.789Z");

  public static final Bucket DIRECTORY = bucket("demo--zone1-az1--x-s3", BucketKind.DIRECTORY);
  public static final Bucket GENERAL = bucket("demo", BucketKind.GENERAL_PURPOSE);

  private Fixtures() {}

  private static Bucket bucket(String name, BucketKind kind) {
    return new Bucket(
        name,
        kind,
        "0".repeat(32),
        ACCOUNT,
        "us-east-1",
        kind == BucketKind.DIRECTORY ? Optional.of("zone1-az1") : Optional.empty(),
        kind == BucketKind.DIRECTORY ? Optional.of("AvailabilityZone") : Optional.empty(),
        MODIFIED,
        BucketConfiguration.INITIAL,
        1);
  }

  public static ObjectInfo object(String key, long size, Map<String, String> headers) {
    return new ObjectInfo(
        key, size, "abc", MODIFIED, headers, ObjectEncryption.SSE_S3, Optional.empty(), List.of());
  }

  public static Headers headers(String... namesAndValues) {
    var values = new LinkedHashMap<String, String>();
    for (var i = 0; i < namesAndValues.length; i += 2) {
      values.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    return Headers.of(values);
  }

  public static Query query(String... namesAndValues) {
    var parameters = new ArrayList<Query.Parameter>();
    for (var i = 0; i < namesAndValues.length; i += 2) {
      parameters.add(new Query.Parameter(namesAndValues[i], namesAndValues[i + 1]));
    }
    return new Query(parameters);
  }

  public static S3Exception assertRefused(S3Error expected, Executable action) {
    var refusal = refusalOf(action);
    assertEquals(expected, refusal.error(), refusal.getMessage());
    return refusal;
  }
}
