package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.VersionIds;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.stage.RequestScope;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.Objects;
import coffer.store.object.ReencryptionPlan;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * The task of a job that re-encrypts a version in place. It needs the permissions of {@link
 * UpdateObjectEncryption}. No route leads here, since it can take hours.
 *
 * @param keyArn the KMS key to move to; empty to stay under the present one
 * @param taskThread the thread that waits for the result, and may therefore do the work itself
 */
public record ReencryptObject(
    Access access,
    EncryptionDecider encryption,
    Objects objects,
    Optional<String> keyArn,
    ReencryptionPlan.Pacer pacer,
    Thread taskThread)
    implements S3Operation {
  /** The name in audit records. */
  public static final String NAME = "ReencryptObject";

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    var scope = RequestScope.current();
    // After a wait for the account's limits, this runs on a thread that must not block.
    Executor blocking =
        Thread.currentThread().equals(taskThread)
            ? Runnable::run
            : task -> Thread.ofVirtual().name("coffer-reencryption").start(task);
    return CompletableFuture.completedStage(call)
        .thenComposeAsync(
            admitted -> RequestScope.call(scope, () -> reencrypt(admitted)), blocking);
  }

  private CompletionStage<S3Response> reencrypt(S3Call call) {
    var bucket = access.authorizeKeysLater(call, Access.Need.WRITE).toCompletableFuture().join();
    var key = ObjectKeys.of(call.request());
    var version = VersionIds.requested(bucket, call.request().query());
    var plan =
        new ReencryptionPlan(
            present -> authorizedTarget(call, bucket, key, present),
            _ -> true,
            call.requester(),
            pacer);
    boolean found = objects.reencryptData(bucket, key, version, plan);
    var done = S3Response.empty(200);
    var audited =
        keyArn.map(arn -> done.with(S3Response.Audited.request("KMSKeyArn", arn))).orElse(done);
    var answer = CompletableFuture.completedStage(Optional.of(audited).filter(_ -> found));
    return NotFound.require(access, call, bucket, key, version, answer);
  }

  /** Runs before each attempt, so that policies judge the very encryption that is changed. */
  private ObjectEncryption authorizedTarget(
      S3Call call, Bucket bucket, String key, ObjectEncryption present) {
    boolean underKms = present.algorithm().usesKms();
    var target = keyArn.filter(_ -> underKms).map(present::withKey).orElse(present);
    UpdateObjectEncryption.authorize(access, call, target).toCompletableFuture().join();
    if (keyArn.isPresent() && !underKms) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "The object is not under a KMS key, and re-encryption keeps its mode. Leave KMSKeyArn"
              + " out, or filter the objects by their encryption.");
    }
    if (target.equals(present)) {
      return present;
    }
    UpdateObjectEncryption.requireOwnKey(bucket, keyArn.orElseThrow());
    return encryption
        .forUpdate(bucket, key, call.caller().principal(), present, target)
        .toCompletableFuture()
        .join();
  }
}
