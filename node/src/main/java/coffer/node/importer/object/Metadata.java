package coffer.node.importer.object;

import static coffer.node.client.copy.CopyHeaders.ENCRYPTION;
import static coffer.node.client.copy.CopyHeaders.NEEDS_KEY;
import static coffer.node.client.copy.CopyHeaders.USER;

import coffer.http.error.S3Exception;
import coffer.http.s3.header.ObjectHeaders;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.StorageClasses;
import coffer.http.wire.Headers;
import coffer.node.client.copy.CopyHeaders;
import coffer.node.client.listing.State;
import coffer.node.client.listing.Version;
import coffer.stage.Reason;
import coffer.store.StoreException;
import coffer.store.object.TagSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The headers of an object in the source, and what Coffer makes of them. Pure functions. */
final class Metadata {
  private static final Pattern CHECKSUM =
      Pattern.compile("x-amz-checksum-(crc32c?|crc64nvme|sha1|sha256)");

  private static final Set<String> ARCHIVES = Set.of("DEEP_ARCHIVE", "GLACIER");

  private Metadata() {}

  /** The headers of the write, without those of its encryption. */
  static Map<String, String> ofWrite(Map<String, String> headers, State state) {
    var all = CopyHeaders.forCoffer(CopyHeaders.metadataIn(headers));
    all.putAll(CopyHeaders.of(state));
    // The names of MinIO's tiers mean nothing here.
    Optional.ofNullable(headers.get(StorageClasses.HEADER))
        .filter(StorageClasses::isOfGeneralPurpose)
        .ifPresent(name -> all.put(StorageClasses.HEADER, name));
    return all;
  }

  /** The headers by which the target checks that the whole body is what the source was given. */
  static Map<String, String> checksums(Version version, Map<String, String> headers) {
    var found = new HashMap<String, String>();
    var md5 = CopyHeaders.md5OfEtag(version.etag());
    if (md5.isPresent()) {
      if (!isUnderKms(headers)) {
        found.put(CopyHeaders.MD5, md5.get());
      }
      // MinIO's copy of a multipart upload has a plain ETag, but still the checksum of the parts.
      boolean ofParts = "COMPOSITE".equals(headers.get("x-amz-checksum-type"));
      headers.entrySet().stream()
          .filter(one -> CHECKSUM.matcher(one.getKey()).matches())
          .filter(one -> !ofParts && !one.getValue().contains("-"))
          .findFirst()
          .ifPresent(one -> found.put(one.getKey(), one.getValue()));
    }
    return found;
  }

  static boolean isUnderKms(Map<String, String> headers) {
    return headers.getOrDefault(ENCRYPTION, "").startsWith("aws:kms");
  }

  /** Why an object cannot be carried over, as far as its headers tell. */
  static Optional<String> obstacle(String key, Map<String, String> headers, State state) {
    if (headers.containsKey(ENCRYPTION + "-customer-algorithm")) {
      return Optional.of(NEEDS_KEY);
    }
    if (ARCHIVES.contains(headers.getOrDefault(StorageClasses.HEADER, ""))
        && !headers.containsKey("x-amz-restore")) {
      return Optional.of("it is archived: restore it in the source first");
    }
    if (headers.containsKey("x-amz-missing-meta")) {
      return Optional.of("the source cannot send all of its metadata");
    }
    try {
      ObjectKeys.check(key);
      ObjectHeaders.checkSize(Headers.of(CopyHeaders.metadataIn(headers)).startingWith(USER));
      TagSet.ofRequest(state.tags().header());
      return Optional.empty();
    } catch (S3Exception | StoreException refused) {
      return Optional.of(Reason.of(refused));
    }
  }
}
