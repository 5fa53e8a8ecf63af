package coffer.http.s3.operation.upload;

import coffer.http.auth.S3Call;
import coffer.http.auth.admission.Admission;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.header.ByteRange;
import coffer.http.s3.header.ChecksumHeaders;
import coffer.http.s3.header.EntityTags;
import coffer.http.s3.header.HttpDates;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.operation.EarlyHeaders;
import coffer.http.s3.operation.RequestBodies;
import coffer.http.s3.operation.S3Operation;
import coffer.http.s3.operation.object.CopySource;
import coffer.http.s3.operation.object.LimitedBody;
import coffer.http.s3.operation.object.RequestProvenance;
import coffer.http.s3.operation.object.SourceRead;
import coffer.http.wire.Headers;
import coffer.http.wire.S3Response;
import coffer.http.wire.sse.CustomerKeyRules;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Objects.EtagRule;
import coffer.store.object.Objects.Handle;
import coffer.store.object.Uploads;
import coffer.store.object.Uploads.Part;
import coffer.store.object.Uploads.Upload;
import coffer.store.text.XmlWriter;
import java.time.Clock;
import java.util.HashMap;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** UploadPartCopy: creates a part from an object or a range of it. */
public final class UploadPartCopy implements S3Operation {
  static final String RANGE = "x-amz-copy-source-range";

  private final Access access;
  private final EncryptionDecider encryption;
  private final Uploads uploads;
  private final SourceRead sources;
  private final Admission admission;

  public UploadPartCopy(
      Access access,
      EncryptionDecider encryption,
      Objects objects,
      Uploads uploads,
      Admission admission,
      Clock clock) {
    this.admission = admission;
    this.access = access;
    this.encryption = encryption;
    this.uploads = uploads;
    this.sources = new SourceRead(access, objects, clock);
  }

  @Override
  public boolean isLongRunning() {
    return true;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return handle(call, new EarlyHeaders());
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call, EarlyHeaders early) {
    return access
        .authorize(call, "s3:PutObject", Need.WRITE)
        .thenCompose(bucket -> copy(call, bucket, early));
  }

  private CompletionStage<S3Response> copy(S3Call call, Bucket bucket, EarlyHeaders early) {
    var request = call.request();
    var headers = request.headers();
    var key = ObjectKeys.of(request);
    var number = UploadRequest.partNumber(request.query());
    var id = UploadRequest.uploadId(request.query());
    var source = CopySource.of(headers);
    encryption.forPart(bucket, headers);
    return sources
        .find(call, source)
        .thenCompose(
            from ->
                uploads
                    .find(bucket, key, id)
                    .thenCompose(
                        found -> {
                          var upload = found.orElseThrow(() -> UploadRequest.noSuchUpload(id));
                          RequestProvenance.authorize(access, call, bucket, key, upload.headers());
                          call.requireSignatureFor(upload.encryption().algorithm());
                          CustomerKeyRules.requireForPart(
                              upload.encryption(), call.requester().customerKey());
                          if (bucket.kind() == BucketKind.DIRECTORY) {
                            encryption.forPartCopy(bucket, upload.encryption(), headers);
                          }
                          var known =
                              new HashMap<>(
                                  EncryptionDecider.describe(upload.encryption(), headers));
                          known.putAll(from.header());
                          early.offer(known);
                          return store(call, bucket, upload, number, from.handle());
                        })
                    .thenApply(response -> response.withAll(from.header())));
  }

  private CompletionStage<S3Response> store(
      S3Call call, Bucket bucket, Upload upload, int number, Handle source) {
    var slice = slice(call.request().headers(), source.info());
    return encryption
        .authorizeParts(bucket, upload, call.caller())
        .thenCompose(
            allowed ->
                call.turn()
                    .copy(
                        slice.length(),
                        () ->
                            source.read(slice.from(), slice.length(), SourceRead.requester(call))))
        .thenApply(admission.meter(call.caller().principal())::paced)
        .thenCompose(
            plaintext ->
                uploads.putPart(
                    bucket,
                    upload,
                    number,
                    PartBody.of(
                        upload,
                        RequestBodies.ofStoredObject(
                            call,
                            plaintext,
                            slice.length(),
                            upload.checksumAlgorithm(),
                            upload.etagRule() == EtagRule.MD5),
                        Optional.empty()),
                    call.requester()))
        .thenApply(part -> response(upload, part, call.request().headers()));
  }

  /** Returns the range to copy; the whole object if there is no range header. */
  static ByteRange slice(Headers headers, ObjectInfo source) {
    var slice =
        headers
            .first(RANGE)
            .map(text -> ByteRange.ofCopy(text, source.size()))
            .orElse(new ByteRange(0, source.size()));
    if (slice.length() > LimitedBody.MAX_UPLOAD) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "The specified copy source is larger than the maximum allowable size for a copy source: "
              + LimitedBody.MAX_UPLOAD);
    }
    return slice;
  }

  private static S3Response response(Upload upload, Part part, Headers request) {
    var xml = XmlWriter.document("CopyPartResult");
    xml.text("LastModified", HttpDates.xml(part.lastModified()));
    xml.text("ETag", EntityTags.quoted(part.etag()));
    if (upload.checksumAlgorithm().isPresent()) {
      ChecksumHeaders.write(xml, part.checksum());
    }
    return S3Response.xml(200, xml.bytes())
        .withAll(EncryptionDecider.describe(upload.encryption(), request));
  }
}
