package coffer.http.s3.operation.lock;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.http.wire.XmlBodies;
import coffer.store.lock.LockChange;
import coffer.store.lock.ObjectLock;
import coffer.store.object.Objects;
import java.util.concurrent.CompletionStage;

/**
 * <a
 * href="https://docs.aws.amazon.com/AmazonS3/latest/API/API_PutObjectLegalHold.html">PutObjectLegalHold</a>:
 * places or removes the legal hold of an object version.
 */
public final class PutObjectLegalHold implements S3Operation {
  private final LockUpdate update;

  public PutObjectLegalHold(Access access, Objects objects) {
    this.update = new LockUpdate(access, objects);
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return update.handle(
        call,
        "s3:PutObjectLegalHold",
        body -> ObjectLock.NONE.withLegalHold(isOn(body)),
        (bucket, key, versionId, lock) -> LockChange.ofLegalHold(lock.isHeld()));
  }

  private static boolean isOn(byte[] body) {
    var status = XmlBodies.LEGAL_HOLD.read(body).childText("Status").orElseThrow();
    return status.equals(ObjectLock.ON);
  }
}
