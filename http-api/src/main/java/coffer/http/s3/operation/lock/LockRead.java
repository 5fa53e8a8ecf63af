package coffer.http.s3.operation.lock;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.VersionIds;
import coffer.http.s3.header.XmlDates;
import coffer.http.s3.operation.S3Operation;
import coffer.http.s3.operation.object.NotFound;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import coffer.store.lock.ObjectLock;
import coffer.store.lock.ObjectLockConfiguration;
import coffer.store.object.Objects;
import coffer.store.text.XmlWriter;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * GetObjectRetention and GetObjectLegalHold. Both fail with NoSuchObjectLockConfiguration if the
 * object version has never had such a setting.
 */
public final class LockRead implements S3Operation {
  private final Access access;
  private final Objects objects;
  private final String action;
  private final Function<ObjectLock, Optional<XmlWriter>> answer;

  private LockRead(
      Access access,
      Objects objects,
      String action,
      Function<ObjectLock, Optional<XmlWriter>> answer) {
    this.access = access;
    this.objects = objects;
    this.action = action;
    this.answer = answer;
  }

  /** Creates GetObjectRetention. */
  public static LockRead ofRetention(Access access, Objects objects) {
    return new LockRead(
        access,
        objects,
        "s3:GetObjectRetention",
        lock ->
            lock.retention()
                .map(
                    retention ->
                        XmlWriter.document("Retention")
                            .text("Mode", retention.mode().name())
                            .text("RetainUntilDate", XmlDates.millis(retention.until()))));
  }

  /** Creates GetObjectLegalHold. */
  public static LockRead ofLegalHold(Access access, Objects objects) {
    return new LockRead(
        access,
        objects,
        "s3:GetObjectLegalHold",
        lock ->
            lock.legalHold()
                .map(
                    on ->
                        XmlWriter.document("LegalHold")
                            .text("Status", on ? ObjectLock.ON : ObjectLock.OFF)));
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorize(call, action, Need.READ)
        .thenCompose(
            bucket -> {
              requireLockable(bucket);
              var key = ObjectKeys.of(call.request());
              var version = VersionIds.requested(bucket, call.request().query());
              var looked = objects.info(bucket, key, version);
              return NotFound.requireObject(access, call, bucket, key, version, looked)
                  .thenApply(
                      info ->
                          answer
                              .apply(ObjectLock.of(info.headers()))
                              .map(xml -> S3Response.xml(200, xml.bytes()))
                              .orElseThrow(
                                  () -> new S3Exception(S3Error.NoSuchObjectLockConfiguration)));
            });
  }

  /** Fails with InvalidRequest if the bucket has no Object Lock. */
  static void requireLockable(Bucket bucket) {
    if (!ObjectLockConfiguration.isOn(bucket)) {
      throw new S3Exception(S3Error.InvalidRequest, "Bucket is missing Object Lock Configuration");
    }
  }
}
