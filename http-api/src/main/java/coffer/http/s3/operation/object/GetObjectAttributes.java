package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.header.ChecksumHeaders;
import coffer.http.s3.header.HttpDates;
import coffer.http.s3.header.NumberParameters;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.StorageClasses;
import coffer.http.s3.header.VersionIds;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.Headers;
import coffer.http.wire.S3Response;
import coffer.http.wire.sse.CustomerKeyRules;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.checksum.Checksum;
import coffer.store.object.ObjectInfo;
import coffer.store.object.ObjectInfo.PartInfo;
import coffer.store.object.Objects;
import coffer.store.object.Objects.Described;
import coffer.store.text.XmlWriter;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** GetObjectAttributes: returns the requested attributes of an object as XML. */
public final class GetObjectAttributes implements S3Operation {
  private static final String ATTRIBUTES = "x-amz-object-attributes";

  private final Access access;
  private final EncryptionDecider encryption;
  private final Objects objects;

  public GetObjectAttributes(Access access, EncryptionDecider encryption, Objects objects) {
    this.access = access;
    this.encryption = encryption;
    this.objects = objects;
  }

  /** The attributes, with their names in the API. */
  enum Attribute {
    ETag,
    Checksum,
    ObjectParts,
    StorageClass,
    ObjectSize;

    /**
     * Parses the requested attributes; fails with InvalidRequest if there are none, and with
     * InvalidArgument for unknown ones.
     */
    static Set<Attribute> requested(Headers headers) {
      var requested = EnumSet.noneOf(Attribute.class);
      headers.all(ATTRIBUTES).stream()
          .flatMap(value -> Arrays.stream(value.split(",")))
          .map(String::strip)
          .filter(name -> !name.isEmpty())
          .forEach(name -> requested.add(named(name)));
      if (requested.isEmpty()) {
        throw new S3Exception(
            S3Error.InvalidRequest,
            "The x-amz-object-attributes header specifying the attributes to be retrieved is either"
                + " missing or empty");
      }
      return requested;
    }

    private static Attribute named(String name) {
      return Arrays.stream(values())
          .filter(attribute -> attribute.name().equals(name))
          .findFirst()
          .orElseThrow(
              () ->
                  NumberParameters.invalid(ATTRIBUTES, name, "Invalid attribute name specified."));
    }
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    var query = call.request().query();
    return access
        .authorize(call, VersionIds.action(query, "s3:GetObject", "s3:GetObjectVersion"), Need.READ)
        .thenCompose(
            readable ->
                access.authorize(
                    call,
                    VersionIds.action(
                        query, "s3:GetObjectAttributes", "s3:GetObjectVersionAttributes"),
                    Need.READ))
        .thenCompose(bucket -> describe(call, bucket));
  }

  private CompletionStage<S3Response> describe(S3Call call, Bucket bucket) {
    var request = call.request();
    var headers = request.headers();
    var version = VersionIds.requested(bucket, request.query());
    encryption.forRead(bucket, headers);
    var requested = Attribute.requested(headers);
    var maxParts = NumberParameters.pageSize("max-parts", headers.first("x-amz-max-parts"));
    var marker =
        NumberParameters.marker("part-number-marker", headers.first("x-amz-part-number-marker"));
    var key = ObjectKeys.of(request);
    return NotFound.require(access, call, bucket, key, version, objects.find(bucket, key, version))
        .thenCompose(
            object -> {
              var info = object.info();
              call.requireSignatureFor(info.encryption().algorithm());
              CustomerKeyRules.requireToRead(info.encryption(), call.requester().customerKey());
              // One more than a page tells whether further ones follow.
              int partsMax = requested.contains(Attribute.ObjectParts) ? maxParts + 1 : 0;
              return shown(
                      call,
                      bucket,
                      object,
                      requested.contains(Attribute.Checksum),
                      marker,
                      partsMax)
                  .thenApply(
                      shown ->
                          S3Response.xml(
                                  200,
                                  xml(
                                      bucket,
                                      shown,
                                      object.partCount(),
                                      requested,
                                      marker,
                                      maxParts))
                              .with("Last-Modified", HttpDates.header(info.lastModified()))
                              .withAll(VersionIds.ofRead(bucket, info)));
            });
  }

  /** The metadata with the parts after the marker, and with those checksums open that are shown. */
  private CompletionStage<ObjectInfo> shown(
      S3Call call,
      Bucket bucket,
      Described object,
      boolean withChecksum,
      int marker,
      int partsMax) {
    var info = object.info();
    return object
        .parts(marker, partsMax)
        .thenApply(parts -> info.withChecksums(info.checksum(), parts))
        .thenCompose(
            listed -> {
              if ((!withChecksum && partsMax == 0)
                  || (info.checksum().isEmpty() && !listed.hasSealedChecksums())) {
                return CompletableFuture.completedFuture(listed);
              }
              var requester = call.requester(bucket);
              return access
                  .authorizeChecksums(call, bucket, info.key(), info.encryption())
                  .thenCompose(
                      _ ->
                          withChecksum
                              ? object.openChecksum(requester)
                              : CompletableFuture.completedFuture(info.checksum()))
                  .thenCompose(
                      whole ->
                          listed.hasSealedChecksums()
                              ? object
                                  .openParts(marker, partsMax, requester)
                                  .thenApply(parts -> info.withChecksums(whole, parts))
                              : CompletableFuture.completedFuture(listed.withChecksum(whole)));
            });
  }

  /**
   * @param info with at least a page of the parts after the marker, and one more if there is one
   */
  static byte[] xml(
      Bucket bucket,
      ObjectInfo info,
      int partCount,
      Set<Attribute> requested,
      int marker,
      int maxParts) {
    var xml = XmlWriter.document("GetObjectAttributesResponse");
    if (requested.contains(Attribute.ETag)) {
      xml.text("ETag", info.etag());
    }
    if (requested.contains(Attribute.Checksum) && info.checksum().isPresent()) {
      xml.open("Checksum");
      // Without the suffix {@code -N} that composite checksums have elsewhere.
      ChecksumHeaders.writeWithType(
          xml,
          info.checksum()
              .map(of -> new Checksum(of.algorithm(), of.type(), of.value().split("-", 2)[0])));
      xml.close();
    }
    if (requested.contains(Attribute.ObjectParts) && partCount > 0) {
      parts(xml, bucket, info, partCount, marker, maxParts);
    }
    if (requested.contains(Attribute.StorageClass)) {
      xml.text("StorageClass", StorageClasses.of(bucket, info.headers()));
    }
    if (requested.contains(Attribute.ObjectSize)) {
      xml.text("ObjectSize", Long.toString(info.size()));
    }
    return xml.bytes();
  }

  private static void parts(
      XmlWriter xml, Bucket bucket, ObjectInfo info, int partCount, int marker, int maxParts) {
    xml.open("ObjectParts");
    xml.text("PartsCount", Integer.toString(partCount));
    // General purpose buckets list the parts only if the object has a composite checksum.
    if (bucket.kind() == BucketKind.DIRECTORY
        || info.checksum().filter(of -> of.type() == Checksum.Type.COMPOSITE).isPresent()) {
      var behind = info.parts().stream().filter(part -> part.number() > marker).toList();
      var page = behind.subList(0, Math.min(maxParts, behind.size()));
      xml.text("PartNumberMarker", Integer.toString(marker));
      xml.text(
          "NextPartNumberMarker", Integer.toString(page.isEmpty() ? 0 : page.getLast().number()));
      xml.text("MaxParts", Integer.toString(maxParts));
      xml.text("IsTruncated", Boolean.toString(page.size() < behind.size()));
      page.forEach(part -> part(xml, part));
    }
    xml.close();
  }

  private static void part(XmlWriter xml, PartInfo part) {
    xml.open("Part");
    xml.text("PartNumber", Integer.toString(part.number()));
    xml.text("Size", Long.toString(part.size()));
    ChecksumHeaders.write(xml, part.checksum());
    xml.close();
  }
}
