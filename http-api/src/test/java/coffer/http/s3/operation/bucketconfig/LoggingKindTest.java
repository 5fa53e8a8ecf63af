package coffer.http.s3.operation.bucketconfig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.fakes.InMemoryBuckets;
import coffer.http.fakes.Samples;
import coffer.http.s3.configuration.LoggingConfiguration;
import coffer.stage.StageFailure;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.Bucket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LoggingKindTest {
  private final InMemoryBuckets buckets = new InMemoryBuckets();
  private final Bucket source = Samples.bucket(Samples.GENERAL);

  LoggingKindTest() {
    buckets.put(Samples.bucket("open"));
    buckets.put(Samples.bucket(Samples.DIRECTORY));
    buckets.put(ObjectOwnership.OBJECT_WRITER.in(Samples.bucket("acls")));
  }

  private Bucket put(String enabled) {
    var body =
        ("<BucketLoggingStatus>" + enabled + "</BucketLoggingStatus>")
            .getBytes(StandardCharsets.UTF_8);
    var call = Samples.call(Samples.root(), "PUT", "/general?logging", Map.of());
    return new LoggingKind(buckets)
        .put(call, source, body)
        .bucket()
        .orElseThrow()
        .apply(source)
        .toCompletableFuture()
        .join();
  }

  private S3Error refusal(String enabled) {
    try {
      put(enabled);
      throw new AssertionError("accepted");
    } catch (RuntimeException failed) {
      return assertInstanceOf(S3Exception.class, StageFailure.cause(failed)).error();
    }
  }

  private static String to(String bucket) {
    return "<LoggingEnabled><TargetBucket>"
        + bucket
        + "</TargetBucket><TargetPrefix/></LoggingEnabled>";
  }

  /** The permission to deliver may be given later, as on AWS. */
  @Test
  void targetWithoutPolicyIsAccepted() {
    assertEquals(
        Optional.of("<BucketLoggingStatus>" + to("open") + "</BucketLoggingStatus>"),
        put(to("open")).document(LoggingConfiguration.NAME));
  }

  @Test
  void emptyStatusSwitchesLoggingOff() {
    assertEquals(Optional.empty(), put("").document(LoggingConfiguration.NAME));
  }

  @ParameterizedTest
  @CsvSource({"missing", "demo--zone1-az1--x-s3"})
  void otherTargetsAreRefused(String target) {
    assertEquals(S3Error.InvalidTargetBucketForLogging, refusal(to(target)));
  }

  private static String granting(String target, String id) {
    var grants =
        "<TargetGrants><Grant><Grantee><ID>"
            + id
            + "</ID></Grantee><Permission>READ_ACP</Permission></Grant></TargetGrants>";
    return to(target).replace("</LoggingEnabled>", grants + "</LoggingEnabled>");
  }

  @Test
  void grantsNeedATargetWithAcls() {
    var id = "0".repeat(64);
    assertTrue(put(granting("acls", id)).document(LoggingConfiguration.NAME).isPresent());
    assertEquals(S3Error.AccessControlListNotSupported, refusal(granting("open", id)));
    assertEquals(S3Error.InvalidArgument, refusal(granting("acls", "nobody")));
  }
}
