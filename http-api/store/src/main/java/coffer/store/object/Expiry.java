package coffer.store.object;

import coffer.store.bucket.Bucket;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a lifecycle rule has done to an object or upload.
 *
 * @param versionId of the deleted version or the new delete marker; empty in buckets without
 *     versioning
 * @param size of the object in bytes
 */
public record Expiry(
    Bucket bucket, String key, Optional<String> versionId, OptionalLong size, Action action) {

  /** The kinds of actions. */
  public enum Action {
    /** An object, a version or a delete marker was deleted permanently. */
    DELETED,
    /** A delete marker became the latest version. */
    MARKED,
    /** An incomplete multipart upload was aborted. */
    ABORTED
  }
}
