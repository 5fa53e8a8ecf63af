package coffer.http.s3.operation.upload;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.header.ChecksumHeaders;
import coffer.http.s3.header.EtagRules;
import coffer.http.s3.header.LifecycleHeaders;
import coffer.http.s3.header.ObjectHeaders;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.WriteHeaders;
import coffer.http.s3.operation.S3Operation;
import coffer.http.s3.operation.object.RequestAcl;
import coffer.http.s3.operation.object.RequestLock;
import coffer.http.s3.operation.object.RequestProvenance;
import coffer.http.s3.operation.object.RequestTags;
import coffer.http.s3.operation.object.UnsupportedObjectHeaders;
import coffer.http.wire.S3Response;
import coffer.policy.Principal;
import coffer.store.bucket.Bucket;
import coffer.store.lock.ObjectLock;
import coffer.store.object.Provenance;
import coffer.store.object.TagSet;
import coffer.store.object.Uploads;
import coffer.store.object.Uploads.Upload;
import coffer.store.text.XmlWriter;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** CreateMultipartUpload: determines all properties of the new object except its data. */
public final class CreateMultipartUpload implements S3Operation {
  private static final int RESUMABLE_MAX = 100;

  private final Access access;
  private final EncryptionDecider encryption;
  private final Uploads uploads;
  private final Clock clock;

  public CreateMultipartUpload(
      Access access, EncryptionDecider encryption, Uploads uploads, Clock clock) {
    this.access = access;
    this.encryption = encryption;
    this.uploads = uploads;
    this.clock = clock;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorize(call, "s3:PutObject", Need.WRITE)
        .thenCompose(
            bucket ->
                LifecycleHeaders.of(bucket, ObjectKeys.of(call.request()))
                    .thenCompose(lifecycle -> create(call, bucket, lifecycle)));
  }

  private CompletionStage<S3Response> create(
      S3Call call, Bucket bucket, LifecycleHeaders lifecycle) {
    var headers = call.request().headers();
    var key = ObjectKeys.of(call.request());
    UnsupportedObjectHeaders.check(bucket, headers);
    UnsupportedObjectHeaders.contentEncoding(call, bucket);
    RequestTags.authorize(access, call, bucket, key);
    var metadata =
        RequestAcl.add(access, call, bucket, key, ObjectHeaders.ofRequest(bucket, headers));
    var dated = RequestProvenance.add(access, call, bucket, key, clock, metadata);
    var kept = RequestLock.add(access, call, bucket, key, clock, dated);
    var algorithm = ChecksumHeaders.algorithm(headers);
    var type = ChecksumHeaders.uploadType(algorithm, ChecksumHeaders.type(headers));
    var principal = call.caller().keyUser(bucket);
    return encryption
        .forWrite(bucket, key, call.caller(), headers, call.requester().customerKey())
        .thenCompose(
            how -> {
              call.requireSignatureFor(how.algorithm());
              var draft =
                  new Upload(
                      key,
                      "",
                      clock.instant(),
                      kept,
                      how,
                      EtagRules.of(bucket, how),
                      algorithm,
                      type,
                      principal.arn());
              return RequestProvenance.isIn(call)
                  ? resume(bucket, draft, principal)
                  : uploads.create(bucket, draft, principal);
            })
        .thenApply(
            upload ->
                S3Response.xml(200, xml(bucket, upload))
                    .withAll(
                        WriteHeaders.ofEncryption(
                            bucket, upload.key(), upload.encryption(), headers))
                    .withAll(lifecycle.ofUpload(upload))
                    .withAll(checksumHeaders(upload)));
  }

  /** An import that was interrupted gets its upload back, with the parts that have arrived. */
  private CompletionStage<Upload> resume(Bucket bucket, Upload draft, Principal principal) {
    var wanted = description(draft);
    return uploads
        .list(new Uploads.ListQuery(bucket, draft.key(), "", "", "", RESUMABLE_MAX))
        .thenCompose(
            listed ->
                listed.uploads().stream()
                    .filter(upload -> upload.key().equals(draft.key()))
                    .filter(upload -> description(upload).equals(wanted))
                    .findFirst()
                    .<CompletionStage<Upload>>map(CompletableFuture::completedStage)
                    .orElseGet(() -> uploads.create(bucket, draft, principal)));
  }

  /** Tags and lock may have changed at the source, and an upload keeps those that it began with. */
  private static List<Object> description(Upload upload) {
    var headers = upload.headers();
    return List.of(
        Provenance.of(headers),
        headers.getOrDefault(TagSet.HEADER, ""),
        ObjectLock.of(headers),
        upload.encryption().kmsKeyArn());
  }

  private static byte[] xml(Bucket bucket, Upload upload) {
    return XmlWriter.document("InitiateMultipartUploadResult")
        .text("Bucket", bucket.name())
        .text("Key", upload.key())
        .text("UploadId", upload.uploadId())
        .bytes();
  }

  private static Map<String, String> checksumHeaders(Upload upload) {
    var headers = new LinkedHashMap<String, String>();
    upload
        .checksumAlgorithm()
        .ifPresent(name -> headers.put(ChecksumHeaders.ALGORITHM, name.name()));
    upload.checksumType().ifPresent(type -> headers.put(ChecksumHeaders.TYPE, type.name()));
    return headers;
  }
}
