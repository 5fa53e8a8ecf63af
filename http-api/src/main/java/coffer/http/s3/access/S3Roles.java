package coffer.http.s3.access;

import coffer.http.auth.S3Call;
import coffer.policy.Principal;
import coffer.store.bucket.Bucket;
import java.util.Optional;

/** The IAM roles that S3 assumes to work for a bucket. Never blocks. */
public interface S3Roles {
  /** Fails with AccessDenied unless the caller may hand the role to S3 for this bucket. */
  void requirePassing(S3Call call, String roleArn, Bucket bucket);

  /**
   * A session with the role's present policies; empty if it does not exist or does not trust S3.
   */
  Optional<Principal> assume(String roleArn, Bucket bucket);
}
