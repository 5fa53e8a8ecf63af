package coffer.http.s3.operation.lock;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.header.NumberParameters;
import coffer.http.s3.operation.S3Operation;
import coffer.http.s3.operation.bucketconfig.UnsupportedBucketFeatures;
import coffer.http.s3.operation.object.RequestLock;
import coffer.http.wire.S3Response;
import coffer.http.wire.XmlBodies;
import coffer.store.lock.LockChange;
import coffer.store.lock.ObjectLock;
import coffer.store.lock.Retention;
import coffer.store.object.Objects;
import coffer.store.text.XmlElement;
import coffer.store.text.XmlSchema;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * <a
 * href="https://docs.aws.amazon.com/AmazonS3/latest/API/API_PutObjectRetention.html">PutObjectRetention</a>:
 * sets, extends or removes the retention of an object version.
 */
public final class PutObjectRetention implements S3Operation {
  private final Access access;
  private final Clock clock;
  private final LockUpdate update;

  public PutObjectRetention(Access access, Objects objects, Clock clock) {
    this.access = access;
    this.clock = clock;
    this.update = new LockUpdate(access, objects);
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return update.handle(
        call,
        "s3:PutObjectRetention",
        body -> new ObjectLock(parse(XmlBodies.RETENTION.read(body)), Optional.empty()),
        (bucket, key, versionId, lock) -> {
          lock.retention().ifPresent(this::requireFuture);
          return LockChange.ofRetention(
              lock.retention(), RequestLock.bypasses(access, call, bucket, key, versionId));
        });
  }

  private static Optional<Retention> parse(XmlElement root) {
    if (root.child("EventHold").isPresent() || root.child("EventHoldDuration").isPresent()) {
      throw UnsupportedBucketFeatures.feature("event holds of Object Lock");
    }
    var mode = root.childText("Mode");
    var until = root.childText("RetainUntilDate");
    if (mode.isPresent() != until.isPresent()) {
      throw XmlSchema.malformed("Retention has Mode and RetainUntilDate, or neither");
    }
    return mode.map(name -> new Retention(Retention.Mode.valueOf(name), date(until.orElseThrow())));
  }

  private static Instant date(String text) {
    return text.indexOf('T') >= 0
        ? OffsetDateTime.parse(text).toInstant()
        : LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
  }

  private void requireFuture(Retention retention) {
    if (!retention.until().isAfter(clock.instant())) {
      throw NumberParameters.invalid(
          "RetainUntilDate",
          retention.until().toString(),
          "The retain until date must be in the future!");
    }
  }
}
