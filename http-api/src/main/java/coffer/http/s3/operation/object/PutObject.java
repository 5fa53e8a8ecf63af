package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.header.ChecksumHeaders;
import coffer.http.s3.header.EntityTags;
import coffer.http.s3.header.EtagRules;
import coffer.http.s3.header.LifecycleHeaders;
import coffer.http.s3.header.NumberParameters;
import coffer.http.s3.header.ObjectHeaders;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.WriteConditions;
import coffer.http.s3.header.WriteHeaders;
import coffer.http.s3.operation.RequestBodies;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.Headers;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.Body;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Objects.EtagRule;
import coffer.store.object.Requester;
import coffer.store.object.WriteCondition;
import java.time.Clock;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * PutObject: stores an object or, with {@code x-amz-write-offset-bytes} in a directory bucket,
 * appends to one. With {@code ?import} it is Coffer's ImportObject. All headers are validated
 * before the body is read.
 */
public final class PutObject implements S3Operation {
  static final String WRITE_OFFSET = "x-amz-write-offset-bytes";

  private final Access access;
  private final EncryptionDecider encryption;
  private final Objects objects;
  private final Clock clock;

  public PutObject(Access access, EncryptionDecider encryption, Objects objects, Clock clock) {
    this.clock = clock;
    this.access = access;
    this.encryption = encryption;
    this.objects = objects;
  }

  /** The validated parameters in the headers. */
  public record Parameters(
      String key, Map<String, String> headers, WriteCondition condition, OptionalLong offset) {

    public static Parameters of(Bucket bucket, String key, Headers headers) {
      UnsupportedObjectHeaders.check(bucket, headers);
      return new Parameters(
          key,
          ObjectHeaders.ofRequest(bucket, headers),
          WriteConditions.ofPut(headers),
          offset(bucket, headers));
    }

    private static OptionalLong offset(Bucket bucket, Headers headers) {
      var text = headers.first(WRITE_OFFSET);
      if (text.isEmpty()) {
        return OptionalLong.empty();
      }
      if (bucket.kind() != BucketKind.DIRECTORY) {
        throw UnsupportedObjectHeaders.feature("appending to objects.");
      }
      var offset = NumberParameters.atLeastZero(WRITE_OFFSET, text.get());
      if (offset > 0 && ObjectHeaders.hasMetadata(headers)) {
        throw new S3Exception(
            S3Error.InvalidRequest,
            "User-defined metadata cannot be given when appending to an existing object.");
      }
      return OptionalLong.of(offset);
    }
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorize(call, "s3:PutObject", Need.WRITE)
        .thenCompose(
            bucket ->
                LifecycleHeaders.of(bucket, ObjectKeys.of(call.request()))
                    .thenCompose(lifecycle -> store(call, bucket, lifecycle)));
  }

  private CompletionStage<S3Response> store(
      S3Call call, Bucket bucket, LifecycleHeaders lifecycle) {
    var headers = call.request().headers();
    var plan = Parameters.of(bucket, ObjectKeys.of(call.request()), headers);
    if (plan.offset().isPresent()) {
      UnsupportedObjectHeaders.requireExpress(call, bucket, "appending to objects");
    }
    RequestTags.authorize(access, call, bucket, plan.key());
    var headersWithAcl = RequestAcl.add(access, call, bucket, plan.key(), plan.headers());
    var headersWithProvenance =
        RequestProvenance.add(access, call, bucket, plan.key(), clock, headersWithAcl);
    var storedHeaders =
        RequestLock.add(access, call, bucket, plan.key(), clock, headersWithProvenance);
    RequestLock.requireChecksum(bucket, storedHeaders, headers, "Put Object");
    var requester = call.requester(bucket);
    return encryption
        .forWrite(bucket, plan.key(), call.caller(), headers, requester.customerKey())
        .thenCompose(
            objectEncryption ->
                store(call, bucket, plan, storedHeaders, objectEncryption, requester))
        .thenApply(
            info ->
                response(info, plan.offset().isPresent())
                    .withAll(WriteHeaders.of(bucket, lifecycle, info, headers)));
  }

  private CompletionStage<ObjectInfo> store(
      S3Call call,
      Bucket bucket,
      Parameters plan,
      Map<String, String> storedHeaders,
      ObjectEncryption objectEncryption,
      Requester requester) {
    call.requireSignatureFor(objectEncryption.algorithm());
    var rule = EtagRules.of(bucket, objectEncryption);
    Body body = LimitedBody.of(RequestBodies.open(call, rule == EtagRule.MD5));
    var denial = RequestProvenance.deletionDenial(access, call, bucket, plan.key(), storedHeaders);
    var condition = plan.condition().withDeletionDenial(denial);
    var put =
        new Objects.Put(
            bucket, plan.key(), storedHeaders, objectEncryption, rule, condition, body, requester);
    return plan.offset().isPresent()
        ? objects.append(put, plan.offset().getAsLong())
        : call.changing(
                objects,
                bucket,
                call.request().method().equals("POST") ? "PostObject" : "PutObject")
            .put(put);
  }

  private static S3Response response(ObjectInfo info, boolean appended) {
    var response =
        S3Response.empty(200)
            .with("ETag", EntityTags.quoted(info.etag()))
            .withAll(ChecksumHeaders.headers(info.checksum()));
    return appended ? response.with("x-amz-object-size", Long.toString(info.size())) : response;
  }
}
