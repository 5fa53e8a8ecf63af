package coffer.store.bucket;

/**
 * The public access block settings of a bucket; see the AWS page "Blocking public access to your
 * Amazon S3 storage".
 *
 * @param blockPublicAcls whether to reject public ACLs
 * @param ignorePublicAcls whether grants of existing ACLs to everybody have no effect
 * @param blockPublicPolicy whether to reject public bucket policies
 * @param restrictPublicBuckets whether a public bucket policy applies only to the owner's account
 */
public record PublicAccessBlock(
    boolean blockPublicAcls,
    boolean ignorePublicAcls,
    boolean blockPublicPolicy,
    boolean restrictPublicBuckets) {

  /** The default for new buckets, as on AWS. */
  public static final PublicAccessBlock ALL = new PublicAccessBlock(true, true, true, true);
}
