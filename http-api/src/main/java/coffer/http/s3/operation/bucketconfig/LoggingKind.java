package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.acl.AclBody;
import coffer.http.s3.configuration.LoggingConfiguration;
import coffer.http.wire.S3Response;
import coffer.http.wire.XmlBodies;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.Buckets;
import coffer.store.text.XmlWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * The {@code BucketLoggingStatus} of a bucket. Like AWS, PUT does not ask whether the target
 * permits the delivery, which may be configured later.
 */
public final class LoggingKind implements ConfigurationKind {
  /** S3's maximum is 1,024 for the whole key; the remainder has at most 200 characters. */
  private static final int PREFIX_BYTES_MAX = 800;

  private final Buckets buckets;

  public LoggingKind(Buckets buckets) {
    this.buckets = buckets;
  }

  @Override
  public S3Response get(Bucket bucket) {
    return S3Response.xml(
        200,
        bucket
            .document(LoggingConfiguration.NAME)
            .map(xml -> xml.getBytes(StandardCharsets.UTF_8))
            .orElseGet(() -> XmlWriter.document("BucketLoggingStatus").bytes()));
  }

  @Override
  public Change put(S3Call call, Bucket bucket, byte[] body) {
    var status = XmlBodies.LOGGING.read(body);
    var asked = LoggingConfiguration.of(status);
    if (asked.isEmpty()) {
      return Change.of(
          now -> now.withDocument(LoggingConfiguration.NAME, Optional.empty()),
          S3Response.empty(200));
    }
    var target = asked.get();
    AclBody.grants(target.grants());
    if (target.prefix().getBytes(StandardCharsets.UTF_8).length > PREFIX_BYTES_MAX) {
      throw new S3Exception(
          S3Error.InvalidArgument,
          "TargetPrefix is longer than " + PREFIX_BYTES_MAX + " bytes.",
          Map.of("ArgumentName", "TargetPrefix"));
    }
    var xml = new String(body, StandardCharsets.UTF_8);
    return Change.async(
        now ->
            buckets
                .find(target.bucket())
                .thenApply(
                    found -> {
                      require(now, target, found);
                      return now.withDocument(LoggingConfiguration.NAME, Optional.of(xml));
                    }),
        S3Response.empty(200));
  }

  private void require(Bucket source, LoggingConfiguration to, Optional<Bucket> found) {
    var target =
        found.orElseThrow(() -> refused(to, "The target bucket for logging does not exist"));
    if (!target.account().equals(source.account())) {
      throw refused(
          to, "The owner for the bucket to be logged and the target bucket must be the same.");
    }
    if (target.kind() == BucketKind.DIRECTORY) {
      throw refused(to, "The target bucket for logging must be a general purpose bucket.");
    }
    if (!target.region().equals(source.region())) {
      throw new S3Exception(S3Error.CrossLocationLoggingProhibited);
    }
    if (!to.grants().isEmpty() && !ObjectOwnership.hasAcls(target)) {
      throw new S3Exception(
          S3Error.AccessControlListNotSupported,
          "The target bucket does not allow ACLs: grant access to logs with its bucket policy"
              + " instead of TargetGrants.");
    }
  }

  private static S3Exception refused(LoggingConfiguration to, String why) {
    return new S3Exception(
        S3Error.InvalidTargetBucketForLogging, why, Map.of("TargetBucket", to.bucket()));
  }
}
