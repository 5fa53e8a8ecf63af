package coffer.http.s3.operation.listing;

import coffer.http.s3.header.HttpDates;
import coffer.http.wire.Query;
import coffer.store.bucket.Bucket;
import coffer.store.identity.CanonicalId;
import coffer.store.object.Objects.ListedVersion;
import coffer.store.object.Objects.VersionListing;
import coffer.store.text.XmlWriter;

/** The XML of ListObjectVersions. */
final class VersionsXml {
  private VersionsXml() {}

  static byte[] of(Bucket bucket, Query query, VersionListing page, int maxKeys) {
    var text = KeyEncoding.of(query);
    var xml = XmlWriter.listing("ListVersionsResult");
    xml.text("Name", bucket.name());
    xml.text("Prefix", text.of(query.first("prefix").orElse("")));
    xml.text("KeyMarker", text.of(query.first("key-marker").orElse("")));
    xml.text("VersionIdMarker", query.first("version-id-marker").orElse(""));
    xml.text("NextKeyMarker", page.next().map(text::of));
    xml.text("NextVersionIdMarker", page.nextVersionId());
    xml.text("Delimiter", query.first("delimiter").filter(d -> !d.isEmpty()).map(text::of));
    xml.text("MaxKeys", Integer.toString(maxKeys));
    xml.text("EncodingType", text.encodingType());
    xml.text("IsTruncated", Boolean.toString(page.next().isPresent()));
    page.versions().forEach(version -> version(xml, bucket, version, text));
    ListingXml.commonPrefixes(xml, page.commonPrefixes(), text);
    return xml.bytes();
  }

  private static void version(
      XmlWriter xml, Bucket bucket, ListedVersion version, KeyEncoding text) {
    xml.open(version.object().isPresent() ? "Version" : "DeleteMarker");
    xml.text("VersionId", version.versionId());
    xml.text("IsLatest", Boolean.toString(version.latest()));
    if (version.object().isPresent()) {
      ListingXml.entry(xml, bucket, version.object().get(), text, true);
    } else {
      xml.text("Key", text.of(version.key()));
      xml.text("LastModified", HttpDates.xml(version.lastModified()));
      ListingXml.identity(xml, "Owner", CanonicalId.of(bucket.account()));
      xml.close();
    }
  }
}
