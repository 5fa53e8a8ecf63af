package coffer.node.cli.importer.object;

import coffer.http.error.S3Exception;
import coffer.http.s3.header.EncodedWords;
import coffer.http.s3.header.ObjectHeaders;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.StorageClasses;
import coffer.http.wire.Headers;
import coffer.kms.stage.Reason;
import coffer.node.config.remote.listing.State;
import coffer.node.config.remote.listing.Version;
import coffer.store.StoreException;
import coffer.store.object.TagSet;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The headers of an object in the source, and what Coffer makes of them. Pure functions. */
final class Metadata {
  static final String ENCRYPTION = "x-amz-server-side-encryption";
  static final String KMS_KEY = ENCRYPTION + "-aws-kms-key-id";
  static final String NEEDS_KEY = "it is encrypted with SSE-C, and only its owner has the key";

  private static final String USER = "x-amz-meta-";
  private static final String CHECKSUM = "x-amz-checksum-";
  private static final Set<String> SYSTEM =
      Set.of(
          "cache-control",
          "content-disposition",
          "content-encoding",
          "content-language",
          "content-type",
          "expires",
          ObjectHeaders.WEBSITE_REDIRECT);
  private static final Set<String> ARCHIVES = Set.of("DEEP_ARCHIVE", "GLACIER");
  private static final Pattern MD5 = Pattern.compile("[0-9a-f]{32}");

  private Metadata() {}

  /** The headers that are stored with the object, in a form in which two stores' are equal. */
  static Map<String, String> kept(Map<String, String> headers) {
    var kept = new TreeMap<String, String>();
    headers.forEach(
        (name, value) -> {
          if (name.startsWith(USER)) {
            kept.put(name, EncodedWords.decode(value));
          } else if (SYSTEM.contains(name) && !value.isEmpty()) {
            kept.put(name, value);
          }
        });
    kept.putIfAbsent("content-type", ObjectHeaders.DEFAULT_CONTENT_TYPE);
    kept.computeIfPresent(
        "content-encoding",
        (name, value) -> {
          var codings = ObjectHeaders.contentEncoding(List.of(value));
          return codings.isEmpty() ? null : codings;
        });
    return kept;
  }

  /** The headers of the write, without those of its encryption. */
  static Map<String, String> ofWrite(Map<String, String> headers, State state) {
    var all = new HashMap<>(state.lock().in(kept(headers)));
    // The names of MinIO's tiers mean nothing here.
    Optional.ofNullable(headers.get(StorageClasses.HEADER))
        .filter(StorageClasses::isOfGeneralPurpose)
        .ifPresent(name -> all.put(StorageClasses.HEADER, name));
    if (!state.tags().tags().isEmpty()) {
      all.put(TagSet.HEADER, state.tags().header());
    }
    return all;
  }

  /** The headers by which the target checks that the whole body is what the source was given. */
  static Map<String, String> checksums(Version version, Map<String, String> headers) {
    var found = new HashMap<String, String>();
    if (MD5.matcher(version.etag()).matches()) {
      if (!isUnderKms(headers)) {
        var md5 = HexFormat.of().parseHex(version.etag());
        found.put("content-md5", Base64.getEncoder().encodeToString(md5));
      }
      headers.keySet().stream()
          .filter(name -> name.startsWith(CHECKSUM) && !name.equals(CHECKSUM + "type"))
          .findFirst()
          .ifPresent(name -> found.put(name, headers.get(name)));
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
      ObjectHeaders.checkSize(Headers.of(kept(headers)).startingWith(USER));
      TagSet.ofRequest(state.tags().header());
      return Optional.empty();
    } catch (S3Exception | StoreException refused) {
      return Optional.of(Reason.of(refused));
    }
  }
}
