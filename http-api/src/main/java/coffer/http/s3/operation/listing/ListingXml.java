package coffer.http.s3.operation.listing;

import coffer.http.s3.header.EntityTags;
import coffer.http.s3.header.HttpDates;
import coffer.http.s3.header.StorageClasses;
import coffer.http.s3.operation.listing.UnsortedListing.Page;
import coffer.http.wire.S3Request;
import coffer.store.acl.BucketAcl;
import coffer.store.bucket.Bucket;
import coffer.store.identity.CanonicalId;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects.Listing;
import coffer.store.object.Uploads.Upload;
import coffer.store.text.XmlWriter;
import coffer.store.text.XmlWriter.Tag;
import java.util.List;
import java.util.Optional;

/** The XML of ListObjectsV2 and ListObjects. */
public final class ListingXml {
  /** Approximate length of an entry. */
  private static final int ENTRY_CHARACTERS = 400;

  private static final Tag KEY = new Tag("Key");
  private static final Tag LAST_MODIFIED = new Tag("LastModified");
  private static final Tag ETAG = new Tag("ETag");
  private static final Tag CHECKSUM_ALGORITHM = new Tag("ChecksumAlgorithm");
  private static final Tag CHECKSUM_TYPE = new Tag("ChecksumType");
  private static final Tag SIZE = new Tag("Size");
  private static final Tag STORAGE_CLASS = new Tag("StorageClass");

  private ListingXml() {}

  /**
   * @param owners whether to include the owner of each object ({@code fetch-owner})
   */
  static byte[] version2(
      Bucket bucket, S3Request request, Listing page, int maxKeys, boolean owners) {
    var token = page.next().map(PageToken::ofKey);
    return version2(
        bucket, request, new Page<>(page.objects(), page.commonPrefixes(), token), maxKeys, owners);
  }

  /** The same for a page that ends with its token. */
  static byte[] version2(
      Bucket bucket,
      S3Request request,
      Page<ObjectInfo, String> page,
      int maxKeys,
      boolean owners) {
    var query = request.query();
    var text = KeyEncoding.of(request);
    var xml = XmlWriter.listing("ListBucketResult");
    xml.text("Name", bucket.name());
    xml.text("Prefix", text.of(query.first("prefix").orElse("")));
    xml.text("Delimiter", query.first("delimiter").filter(d -> !d.isEmpty()).map(text::of));
    if (!query.has("continuation-token")) {
      xml.text("StartAfter", query.first("start-after").map(text::of));
    }
    xml.text("ContinuationToken", query.first("continuation-token"));
    xml.text("NextContinuationToken", page.next());
    xml.text("KeyCount", Integer.toString(page.size()));
    xml.text("MaxKeys", Integer.toString(maxKeys));
    xml.text("EncodingType", text.encodingType());
    xml.text("IsTruncated", Boolean.toString(page.next().isPresent()));
    xml.expect(page.items().size() * ENTRY_CHARACTERS);
    page.items().forEach(object -> contents(xml, bucket, object, text, owners));
    commonPrefixes(xml, page.commonPrefixes(), text);
    return xml.bytes();
  }

  static byte[] version1(Bucket bucket, S3Request request, Listing page, int maxKeys) {
    var query = request.query();
    var text = KeyEncoding.of(request);
    var delimiter = query.first("delimiter").filter(d -> !d.isEmpty());
    var xml = XmlWriter.listing("ListBucketResult");
    xml.text("Name", bucket.name());
    xml.text("Prefix", text.of(query.first("prefix").orElse("")));
    xml.text("Marker", text.of(query.first("marker").orElse("")));
    // Without a delimiter, clients use the last key as the next marker, and S3 does not repeat it.
    xml.text("NextMarker", delimiter.isPresent() ? page.next().map(text::of) : Optional.empty());
    xml.text("Delimiter", delimiter.map(text::of));
    xml.text("MaxKeys", Integer.toString(maxKeys));
    xml.text("EncodingType", text.encodingType());
    xml.text("IsTruncated", Boolean.toString(page.next().isPresent()));
    xml.expect(page.objects().size() * ENTRY_CHARACTERS);
    page.objects().forEach(object -> contents(xml, bucket, object, text, true));
    commonPrefixes(xml, page.commonPrefixes(), text);
    return xml.bytes();
  }

  static void commonPrefixes(XmlWriter xml, List<String> prefixes, KeyEncoding text) {
    prefixes.forEach(prefix -> xml.open("CommonPrefixes").text("Prefix", text.of(prefix)).close());
  }

  /**
   * Writes an {@code Owner} or {@code Initiator}; in Coffer their ID and display name are equal.
   */
  public static void identity(XmlWriter xml, String element, String id) {
    xml.open(element).text("ID", id).text("DisplayName", id).close();
  }

  /**
   * Writes the {@code Initiator} of an upload: the account for a root user, otherwise the ARN of
   * the user or role.
   */
  public static void initiator(XmlWriter xml, Upload upload) {
    var arn = upload.initiator();
    identity(xml, "Initiator", arn.endsWith(":root") ? CanonicalId.of(arn.split(":")[4]) : arn);
  }

  private static void contents(
      XmlWriter xml, Bucket bucket, ObjectInfo object, KeyEncoding text, boolean owner) {
    xml.open("Contents");
    entry(xml, bucket, object, text, owner);
  }

  /** Writes the elements common to all listings and closes the entry. */
  static void entry(
      XmlWriter xml, Bucket bucket, ObjectInfo object, KeyEncoding text, boolean owner) {
    xml.text(KEY, text.of(object.key()));
    xml.plain(LAST_MODIFIED, HttpDates.xml(object.lastModified()));
    xml.text(ETAG, EntityTags.quoted(object.etag()));
    if (object.checksum().isPresent()) {
      var checksum = object.checksum().get();
      xml.plain(CHECKSUM_ALGORITHM, checksum.algorithm().name());
      xml.plain(CHECKSUM_TYPE, checksum.type().name());
    }
    xml.plain(SIZE, Long.toString(object.size()));
    if (owner) {
      identity(xml, "Owner", BucketAcl.ownerOf(bucket, object.headers()));
    }
    xml.text(STORAGE_CLASS, StorageClasses.of(bucket, object.headers()));
    xml.close();
  }
}
