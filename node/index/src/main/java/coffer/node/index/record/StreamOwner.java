package coffer.node.index.record;

import coffer.store.bucket.Bucket;
import coffer.store.object.ObjectInfo;
import java.util.Optional;

/**
 * The object version or multipart upload to which stored streams belong.
 *
 * @param versionId empty for the current version, and for an upload
 * @param uploadId empty for an object
 */
public record StreamOwner(
    Bucket bucket, String key, Optional<String> versionId, Optional<String> uploadId) {
  /** This version of an object, whether or not it is the current one. */
  public static StreamOwner of(Bucket bucket, ObjectInfo object) {
    return version(bucket, object.key(), object.versionId().orElse("null"));
  }

  public static StreamOwner version(Bucket bucket, String key, String versionId) {
    return object(bucket, key, Optional.of(versionId));
  }

  public static StreamOwner object(Bucket bucket, String key, Optional<String> versionId) {
    return new StreamOwner(bucket, key, versionId, Optional.empty());
  }

  public static StreamOwner upload(Bucket bucket, String key, String uploadId) {
    return new StreamOwner(bucket, key, Optional.empty(), Optional.of(uploadId));
  }
}
