package coffer.http.s3.operation.upload;

import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.header.ChecksumHeaders;
import coffer.http.s3.header.EntityTags;
import coffer.http.s3.header.HttpDates;
import coffer.http.s3.header.LifecycleHeaders;
import coffer.http.s3.header.NumberParameters;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.StorageClasses;
import coffer.http.s3.operation.S3Operation;
import coffer.http.s3.operation.listing.ListingXml;
import coffer.http.wire.S3Response;
import coffer.http.wire.sse.CustomerKeyRules;
import coffer.store.acl.BucketAcl;
import coffer.store.bucket.Bucket;
import coffer.store.object.Uploads;
import coffer.store.object.Uploads.Part;
import coffer.store.object.Uploads.Upload;
import coffer.store.text.XmlWriter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** ListParts: lists the parts of an upload in progress, page by page. */
public final class ListParts implements S3Operation {
  private final Access access;
  private final Uploads uploads;

  public ListParts(Access access, Uploads uploads) {
    this.access = access;
    this.uploads = uploads;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorize(call, "s3:ListMultipartUploadParts", Need.READ)
        .thenCompose(
            bucket ->
                LifecycleHeaders.of(bucket, ObjectKeys.of(call.request()))
                    .thenCompose(lifecycle -> list(call, bucket, lifecycle)));
  }

  private CompletionStage<S3Response> list(S3Call call, Bucket bucket, LifecycleHeaders lifecycle) {
    var query = call.request().query();
    var id = UploadRequest.uploadId(query);
    var maxParts = NumberParameters.pageSize("max-parts", query.first("max-parts"));
    var marker = NumberParameters.marker("part-number-marker", query.first("part-number-marker"));
    return uploads
        .find(bucket, ObjectKeys.of(call.request()), id)
        .thenCompose(
            found -> {
              var upload = found.orElseThrow(() -> UploadRequest.noSuchUpload(id));
              CustomerKeyRules.requireForUpload(
                  upload.encryption(),
                  call.requester().customerKey(),
                  upload.checksumAlgorithm().isPresent());
              return access
                  .authorizeChecksums(call, bucket, upload.key(), upload.encryption())
                  .thenCompose(permitted -> parts(call, bucket, upload, marker, maxParts))
                  .thenApply(
                      parts ->
                          S3Response.xml(200, xml(bucket, upload, parts, marker, maxParts))
                              .withAll(lifecycle.ofUpload(upload)));
            });
  }

  private CompletionStage<List<Part>> parts(
      S3Call call, Bucket bucket, Upload upload, int marker, int maxParts) {
    return maxParts == 0
        ? CompletableFuture.completedStage(List.of())
        : uploads.parts(bucket, upload, marker, maxParts, call.requester());
  }

  /**
   * @param parts up to {@code maxParts} + 1 parts
   */
  static byte[] xml(Bucket bucket, Upload upload, List<Part> parts, int marker, int maxParts) {
    var page = parts.subList(0, Math.min(parts.size(), maxParts));
    var xml = XmlWriter.document("ListPartsResult");
    xml.text("Bucket", bucket.name());
    xml.text("Key", upload.key());
    xml.text("UploadId", upload.uploadId());
    ListingXml.initiator(xml, upload);
    ListingXml.identity(xml, "Owner", BucketAcl.ownerOf(bucket, upload.headers()));
    xml.text("StorageClass", StorageClasses.of(bucket, upload.headers()));
    xml.text("PartNumberMarker", Integer.toString(marker));
    xml.text(
        "NextPartNumberMarker", Integer.toString(page.isEmpty() ? 0 : page.getLast().number()));
    xml.text("MaxParts", Integer.toString(maxParts));
    xml.text("IsTruncated", Boolean.toString(parts.size() > page.size()));
    xml.text("ChecksumAlgorithm", upload.checksumAlgorithm().map(Enum::name));
    xml.text("ChecksumType", upload.checksumType().map(Enum::name));
    for (var part : page) {
      xml.open("Part");
      xml.text("PartNumber", Integer.toString(part.number()));
      xml.text("LastModified", HttpDates.xml(part.lastModified()));
      xml.text("ETag", EntityTags.quoted(part.etag()));
      xml.text("Size", Long.toString(part.size()));
      // S3 also computes a checksum for uploads without an algorithm, but does not return it.
      if (upload.checksumAlgorithm().isPresent()) {
        ChecksumHeaders.write(xml, part.checksum());
      }
      xml.close();
    }
    return xml.bytes();
  }
}
