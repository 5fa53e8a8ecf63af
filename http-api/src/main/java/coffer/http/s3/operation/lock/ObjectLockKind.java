package coffer.http.s3.operation.lock;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.operation.bucketconfig.ConfigurationKind;
import coffer.http.s3.operation.object.DeleteObjects;
import coffer.http.wire.S3Response;
import coffer.http.wire.XmlBodies;
import coffer.store.bucket.Bucket;
import coffer.store.lock.ObjectLockConfiguration;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * The {@code ObjectLockConfiguration} of a bucket. The index refuses to turn Object Lock on without
 * versioning, and to turn it off.
 */
public final class ObjectLockKind implements ConfigurationKind {

  @Override
  public S3Response get(Bucket bucket) {
    return bucket
        .document(ObjectLockConfiguration.NAME)
        .map(xml -> S3Response.xml(200, xml.getBytes(StandardCharsets.UTF_8)))
        .orElseThrow(
            () ->
                new S3Exception(
                    S3Error.ObjectLockConfigurationNotFoundError,
                    S3Error.ObjectLockConfigurationNotFoundError.message(),
                    Map.of("BucketName", bucket.name())));
  }

  @Override
  public Change put(S3Call call, Bucket bucket, byte[] body) {
    DeleteObjects.requireChecksum(call.request().headers());
    var xml = ObjectLockConfiguration.parse(XmlBodies.OBJECT_LOCK.read(body)).xml();
    return Change.of(
        now -> now.withDocument(ObjectLockConfiguration.NAME, Optional.of(xml)),
        S3Response.empty(200));
  }
}
