package coffer.store.bucket;

/** The bucket types, which have different rules but share one object model. */
public enum BucketKind {
  /** S3 Express One Zone: {@code base--zone--x-s3}, stored in a single zone. */
  DIRECTORY,
  GENERAL_PURPOSE
}
