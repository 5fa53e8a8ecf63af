package coffer.store.bucket;

/**
 * The content of a bucket, as Amazon's metrics NumberOfObjects and BucketSizeBytes count it, but
 * without parts of uploads in progress.
 *
 * @param objects objects, older versions and delete markers
 * @param bytes that clients stored in them, before encryption
 */
public record BucketUsage(String bucket, BucketKind kind, long objects, long bytes) {}
