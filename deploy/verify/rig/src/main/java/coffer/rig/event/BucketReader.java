package coffer.rig.event;

import coffer.rig.history.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.Tag;

/** A reader of all that a versioned bucket holds. Methods throw the SDK's exceptions. */
record BucketReader(S3Client s3, String bucket) {
  List<StoredVersion> read() {
    var all = new ArrayList<StoredVersion>();
    var seen = new HashMap<String, Integer>();
    for (var page : pages()) {
      // The SDK separates markers from versions, so only the place of the latest is known.
      for (var marker : page.deleteMarkers()) {
        int age = marker.isLatest() ? seen.merge(marker.key(), 1, Integer::sum) - 1 : -1;
        var subject = new Subject(bucket, marker.key());
        var time = marker.lastModified().toString();
        all.add(new StoredVersion(subject, marker.versionId(), true, age, time, ""));
      }
      for (var version : page.versions()) {
        all.add(read(version, seen.merge(version.key(), 1, Integer::sum) - 1));
      }
    }
    return all;
  }

  private List<ListObjectVersionsResponse> pages() {
    return s3
        .listObjectVersionsPaginator(b -> b.bucket(bucket).encodingType(EncodingType.URL))
        .stream()
        .toList();
  }

  private StoredVersion read(ObjectVersion version, int age) {
    var key = version.key();
    var id = version.versionId();
    var object = s3.getObjectAsBytes(b -> b.bucket(bucket).key(key).versionId(id));
    var headers = object.response();
    List<Tag> tags =
        headers.tagCount() == null
            ? List.of()
            : s3.getObjectTagging(b -> b.bucket(bucket).key(key).versionId(id)).tagSet();
    var digest = new CRC32C();
    digest.update(object.asByteBuffer());
    var content =
        "%s %s %d bytes, CRC %08x, %s %s %s"
            .formatted(
                version.lastModified(),
                version.eTag(),
                version.size(),
                digest.getValue(),
                headers.contentType(),
                new TreeMap<>(headers.metadata()),
                tags);
    var status = String.valueOf(headers.replicationStatusAsString());
    return new StoredVersion(new Subject(bucket, key), id, false, age, content, status);
  }
}
