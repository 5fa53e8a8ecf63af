package coffer.node.backup.replication;

import coffer.store.encryption.SseAlgorithm;
import coffer.store.lock.ObjectLock;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Provenance;
import coffer.store.object.TagSet;
import coffer.store.replication.ReplicationRule;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The headers with which a version is written at another site. Pure functions. */
final class ReplicaHeaders {
  static final String MD5 = "content-md5";
  static final String ENCRYPTION = "x-amz-server-side-encryption";

  private static final String STORAGE_CLASS = "x-amz-storage-class";
  private static final Pattern MD5_ETAG = Pattern.compile("[0-9a-f]{32}");
  private static final Set<String> SYSTEM =
      Set.of(
          "cache-control",
          "content-disposition",
          "content-encoding",
          "content-language",
          "content-type",
          "expires",
          STORAGE_CLASS,
          "x-amz-website-redirect-location");

  private ReplicaHeaders() {}

  /**
   * Metadata, tags, lock and encryption.
   *
   * @throws Refusal for SSE-C
   */
  static Map<String, String> of(ObjectInfo version, ReplicationRule rule) {
    var algorithm = version.encryption().algorithm();
    if (algorithm == SseAlgorithm.CUSTOMER) {
      throw new Refusal(
          Refusal.NOT_ELIGIBLE, "it is encrypted with SSE-C, and only its owner has the key");
    }
    var headers = state(version);
    version
        .headers()
        .forEach(
            (name, value) -> {
              if (SYSTEM.contains(name) || name.startsWith("x-amz-meta-")) {
                headers.put(name, value);
              }
            });
    rule.storageClass().ifPresent(name -> headers.put(STORAGE_CLASS, name));
    if (algorithm.usesKms()) {
      headers.put(ENCRYPTION, algorithm.wireName());
      headers.put(ENCRYPTION + "-aws-kms-key-id", rule.replicaKmsKey().orElseThrow());
    }
    return headers;
  }

  /** Tags and lock. */
  static Map<String, String> state(ObjectInfo version) {
    var headers = new HashMap<>(ObjectLock.of(version.headers()).in(Map.of()));
    var tags = TagSet.of(version);
    if (!tags.tags().isEmpty()) {
      headers.put(TagSet.HEADER, tags.header());
    }
    return headers;
  }

  /** Whether any store that gets the same bytes in the same parts computes the same ETag. */
  static boolean hasUsualEtag(ObjectInfo version) {
    return version.encryption().algorithm() == SseAlgorithm.AES256
        && !version.headers().containsKey(Provenance.SOURCE_VERSION);
  }

  /** The MD5 of the whole in base64, if the ETag is that. */
  static Optional<String> knownMd5(ObjectInfo version) {
    return Optional.of(version.etag())
        .filter(etag -> hasUsualEtag(version) && MD5_ETAG.matcher(etag).matches())
        .map(etag -> Base64.getEncoder().encodeToString(HexFormat.of().parseHex(etag)));
  }

  /** The headers of a document, with the checksum that stores require. */
  static Map<String, String> ofDocument(byte[] document) {
    return Map.of(MD5, Base64.getEncoder().encodeToString(md5().digest(document)));
  }

  static MessageDigest md5() {
    try {
      return MessageDigest.getInstance("MD5");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
