package coffer.store.accesspoint;

import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketConfiguration;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import coffer.store.bucket.PublicAccessBlock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An access point, as stored in the key ring. See the AWS page "Managing access to shared datasets
 * with access points".
 *
 * @param account the account that owns it
 * @param alias the name that clients use in place of a bucket's; for a directory bucket its name
 * @param bucket the name of the bucket, or {@code fsx:NAME} for a file system
 * @param bucketId tells a bucket that was deleted and created again from the original
 * @param created in milliseconds since 1970
 * @param policy as JSON, verbatim
 * @param scope for directory buckets only
 */
public record AccessPoint(
    String region,
    String account,
    String name,
    String alias,
    String bucket,
    String bucketAccount,
    String bucketId,
    long created,
    PublicAccessBlock publicAccess,
    @Nullable String policy,
    Map<String, String> tags,
    @Nullable Scope scope) {
  /** Precedes the name of a file system where a bucket would have its name or ID. */
  public static final String FILE_SYSTEM = "fsx:";

  public AccessPoint {
    tags = tags == null ? Map.of() : Map.copyOf(tags);
  }

  /** {@code arn:aws:s3:REGION:ACCOUNT:accesspoint/NAME}, or the same of {@code s3express}. */
  public String arn() {
    return arn(region, account, name);
  }

  /** The ARN of an access point, which need not exist. */
  public static String arn(String region, String account, String name) {
    var service = BucketNames.isAccessPoint(name) ? "s3express" : "s3";
    return "arn:aws:" + service + ":" + region + ":" + account + ":accesspoint/" + name;
  }

  /** The kind of its bucket. */
  public BucketKind kind() {
    return BucketNames.isAccessPoint(name) ? BucketKind.DIRECTORY : BucketKind.GENERAL_PURPOSE;
  }

  /** The file system that it gives access to, in place of a bucket. */
  public Optional<String> fileSystem() {
    return fileSystemOf(bucket);
  }

  /** The file system in {@code fsx:NAME}, which is no valid name of a bucket. */
  public static Optional<String> fileSystemOf(String bucket) {
    return bucket.startsWith(FILE_SYSTEM)
        ? Optional.of(bucket.substring(FILE_SYSTEM.length()))
        : Optional.empty();
  }

  /** Whether it was created for this bucket, and not for an earlier one of the same name. */
  public boolean isFor(Bucket other) {
    return bucketId.equals(other.id());
  }

  /**
   * The access point in the form of a bucket, whose policy and public access block are evaluated in
   * the same way.
   */
  public Bucket asBucket() {
    var configuration =
        BucketConfiguration.initial(tags, Optional.of(publicAccess))
            .withPolicy(Optional.ofNullable(policy));
    return new Bucket(
        alias,
        kind(),
        bucketId,
        account,
        region,
        Optional.empty(),
        Optional.empty(),
        Instant.ofEpochMilli(created),
        configuration,
        1);
  }

  public AccessPoint withPolicy(@Nullable String changed) {
    return with(changed, tags, scope);
  }

  public AccessPoint withScope(@Nullable Scope changed) {
    return with(policy, tags, changed);
  }

  public AccessPoint withTags(Map<String, String> changed) {
    return with(policy, changed, scope);
  }

  private AccessPoint with(
      @Nullable String newPolicy, Map<String, String> newTags, @Nullable Scope newScope) {
    return new AccessPoint(
        region,
        account,
        name,
        alias,
        bucket,
        bucketAccount,
        bucketId,
        created,
        publicAccess,
        newPolicy,
        newTags,
        newScope);
  }
}
