package coffer.http.s3.operation.upload;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.header.ChecksumHeaders;
import coffer.http.s3.header.EntityTags;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.operation.RequestBodies;
import coffer.http.s3.operation.S3Operation;
import coffer.http.s3.operation.object.LimitedBody;
import coffer.http.s3.operation.object.RequestLock;
import coffer.http.s3.operation.object.RequestProvenance;
import coffer.http.s3.operation.object.UnsupportedObjectHeaders;
import coffer.http.wire.Headers;
import coffer.http.wire.S3Response;
import coffer.http.wire.checksum.DeclaredChecksums;
import coffer.http.wire.sse.CustomerKeyRules;
import coffer.store.bucket.Bucket;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.object.Objects.EtagRule;
import coffer.store.object.Uploads;
import coffer.store.object.Uploads.Part;
import coffer.store.object.Uploads.Upload;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** UploadPart: stores a part with the encryption settings of its upload. */
public final class UploadPart implements S3Operation {
  private final Access access;
  private final EncryptionDecider encryption;
  private final Uploads uploads;

  public UploadPart(Access access, EncryptionDecider encryption, Uploads uploads) {
    this.access = access;
    this.encryption = encryption;
    this.uploads = uploads;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorize(call, "s3:PutObject", Need.WRITE)
        .thenCompose(bucket -> store(call, bucket));
  }

  private CompletionStage<S3Response> store(S3Call call, Bucket bucket) {
    var request = call.request();
    var key = ObjectKeys.of(request);
    var number = UploadRequest.partNumber(request.query());
    var id = UploadRequest.uploadId(request.query());
    UnsupportedObjectHeaders.contentMd5(bucket, request.headers());
    encryption.forPart(bucket, request.headers());
    return uploads
        .find(bucket, key, id)
        .thenCompose(
            found -> {
              var upload = found.orElseThrow(() -> UploadRequest.noSuchUpload(id));
              RequestProvenance.authorize(access, call, bucket, key, upload.headers());
              call.requireSignatureFor(upload.encryption().algorithm());
              var requester = call.requester(bucket);
              CustomerKeyRules.requireForPart(upload.encryption(), requester.customerKey());
              RequestLock.requireChecksum(bucket, upload.headers(), request.headers(), "Put Part");
              var declared = DeclaredChecksums.of(request.headers()).algorithm();
              requireSame(upload.checksumAlgorithm(), declared);
              var sent =
                  LimitedBody.of(
                      RequestBodies.open(
                          call, upload.etagRule() == EtagRule.MD5, upload.checksumAlgorithm()));
              var body = PartBody.of(upload, sent, declared);
              return encryption
                  .authorizeParts(bucket, upload, call.caller())
                  .thenCompose(_ -> uploads.putPart(bucket, upload, number, body, requester))
                  .thenCompose(
                      part ->
                          sent.digests()
                              .thenApply(
                                  digests ->
                                      response(
                                          upload, part, digests.checksum(), request.headers())));
            });
  }

  /**
   * Requires the checksum algorithm of the upload, because the object's checksum is computed from
   * those of the parts.
   */
  static void requireSame(
      Optional<ChecksumAlgorithm> ofUpload, Optional<ChecksumAlgorithm> ofPart) {
    if (ofUpload.isPresent() && ofPart.isPresent() && ofUpload.get() != ofPart.get()) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "Checksum Type mismatch occurred, expected checksum Type: "
              + ofUpload.get().wireName()
              + ", actual checksum Type: "
              + ofPart.get().wireName());
    }
  }

  private static S3Response response(
      Upload upload, Part part, Optional<Checksum> verified, Headers request) {
    var headers = ChecksumHeaders.headers(verified);
    headers.remove(ChecksumHeaders.TYPE);
    return S3Response.empty(200)
        .with("ETag", EntityTags.quoted(part.etag()))
        .withAll(headers)
        .withAll(EncryptionDecider.describe(upload.encryption(), request));
  }
}
