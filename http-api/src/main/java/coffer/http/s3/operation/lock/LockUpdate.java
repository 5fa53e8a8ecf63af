package coffer.http.s3.operation.lock;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.VersionIds;
import coffer.http.s3.operation.RequestBodies;
import coffer.http.s3.operation.object.DeleteObjects;
import coffer.http.s3.operation.object.NotFound;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import coffer.store.lock.LockChange;
import coffer.store.lock.ObjectLock;
import coffer.store.object.Objects;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The steps shared by PutObjectRetention and PutObjectLegalHold. */
record LockUpdate(Access access, Objects objects) {
  private static final int BODY_BYTES_MAX = 64 * 1024;

  /** Completes the change once the bucket is known. */
  interface Changing {
    LockChange of(Bucket bucket, String key, Optional<String> versionId, ObjectLock lock);
  }

  /**
   * Authorizes the caller and changes the lock. Policies may have conditions on the lock, which is
   * in the body.
   */
  CompletionStage<S3Response> handle(
      S3Call call, String action, Function<byte[], ObjectLock> parsing, Changing changing) {
    return access
        .authorizeKeysLater(call, Need.WRITE)
        .thenCompose(unsure -> RequestBodies.collect(call, BODY_BYTES_MAX))
        .thenCompose(
            body -> {
              var lock = parsing.apply(body);
              return access
                  .authorize(LockedCall.of(call, lock), action, Need.WRITE)
                  .thenCompose(
                      bucket -> {
                        DeleteObjects.requireChecksum(call.request().headers());
                        return store(call, bucket, lock, changing);
                      });
            });
  }

  private CompletionStage<S3Response> store(
      S3Call call, Bucket bucket, ObjectLock lock, Changing changing) {
    LockRead.requireLockable(bucket);
    var key = ObjectKeys.of(call.request());
    var version = VersionIds.requested(bucket, call.request().query());
    var change = changing.of(bucket, key, version, lock);
    var operation = change.legalHold().isPresent() ? "PutObjectLegalHold" : "PutObjectRetention";
    var stored = call.changing(objects, bucket, operation).lock(bucket, key, version, change);
    return NotFound.requireObject(access, call, bucket, key, version, stored)
        .thenApply(
            info ->
                S3Response.empty(200)
                    .withAll(VersionIds.ofRead(bucket, info))
                    .with(audited(key, lock)));
  }

  private static S3Response.Audited audited(String key, ObjectLock lock) {
    var parameters = new LinkedHashMap<String, Object>(lock.in(Map.of()));
    parameters.put("key", key);
    return new S3Response.Audited(parameters, Map.of(), Map.of());
  }
}
