package coffer.store.bucket;

/**
 * The versioning state of a general purpose bucket. A bucket that has never had versioning enabled
 * has no state, and cannot return to that. See the AWS page "Retaining multiple versions of objects
 * with S3 Versioning".
 */
public enum Versioning {
  /** Each write creates a new version. */
  ENABLED,

  /** Each write replaces the version {@code null}; other versions are kept. */
  SUSPENDED
}
