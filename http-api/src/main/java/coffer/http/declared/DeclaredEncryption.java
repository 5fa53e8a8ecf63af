package coffer.http.declared;

import coffer.store.bucket.BucketEncryption;
import coffer.store.text.XmlWriter;
import java.util.Optional;

/**
 * The default encryption of a declared bucket.
 *
 * @param algorithm as S3 names it
 * @param key an id, an ARN or an alias
 */
public record DeclaredEncryption(String algorithm, Optional<String> key, boolean bucketKey) {

  static DeclaredEncryption of(BucketEncryption stored) {
    return new DeclaredEncryption(
        stored.algorithm().wireName(), stored.kmsMasterKeyId(), stored.bucketKeyEnabled());
  }

  /** Reads what {@link #text} has written. */
  static DeclaredEncryption parse(String text) {
    var members = Comparables.tree(text);
    return new DeclaredEncryption(
        members.path("algorithm").asText(),
        Optional.of(members.path("key").asText()).filter(key -> !key.isEmpty()),
        members.path("bucketKey").asBoolean());
  }

  /** Returns the text of a {@link Declaration.Value}. */
  public String text() {
    return Comparables.JSON
        .createObjectNode()
        .put("algorithm", algorithm)
        .put("key", key.orElse(""))
        .put("bucketKey", bucketKey)
        .toString();
  }

  DeclaredEncryption withKey(String other) {
    return new DeclaredEncryption(algorithm, Optional.of(other), bucketKey);
  }

  byte[] xml() {
    return XmlWriter.document("ServerSideEncryptionConfiguration")
        .open("Rule")
        .open("ApplyServerSideEncryptionByDefault")
        .text("SSEAlgorithm", algorithm)
        .text("KMSMasterKeyID", key)
        .close()
        .text("BucketKeyEnabled", Boolean.toString(bucketKey))
        .bytes();
  }
}
