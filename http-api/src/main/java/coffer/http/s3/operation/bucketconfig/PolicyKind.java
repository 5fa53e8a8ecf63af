package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.BucketPolicies;
import coffer.http.s3.access.PublicAccess;
import coffer.http.wire.S3Response;
import coffer.iam.binding.PrincipalBinding;
import coffer.kms.rootkey.SavedText;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicySyntaxException;
import coffer.store.acl.BucketAcl;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.PublicAccessBlock;
import coffer.store.text.XmlWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The policy of a bucket, stored as submitted except for the binding of its principals. */
public final class PolicyKind implements ConfigurationKind {
  private static final int GENERAL_BYTES_MAX = 20 * 1024;

  private final UnaryOperator<String> bound;
  private final UnaryOperator<String> shown;

  public PolicyKind(PrincipalBinding binding) {
    this.bound = binding::boundPolicy;
    this.shown = binding::shownPolicy;
  }

  /** For a gateway without IAM, where no ARN ever has a second holder. */
  public PolicyKind() {
    this.bound = UnaryOperator.identity();
    this.shown = UnaryOperator.identity();
  }

  @Override
  public S3Response get(Bucket bucket) {
    var policy =
        bucket
            .policy()
            .map(shown)
            .orElseThrow(
                () ->
                    new S3Exception(
                        S3Error.NoSuchBucketPolicy,
                        S3Error.NoSuchBucketPolicy.message(),
                        Map.of("BucketName", bucket.name())));
    return new S3Response(
        200,
        Map.of("Content-Type", "application/json"),
        new S3Response.Whole(policy.getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public Change put(S3Call call, Bucket bucket, byte[] body) {
    var policy = check(bucket, body, bound);
    return Change.of(
        now -> {
          requireNotBlocked(call, now, policy);
          return now.withPolicy(Optional.of(policy.json()));
        },
        S3Response.empty(204));
  }

  /** Returns the bucket without this configuration. */
  public Bucket without(Bucket bucket) {
    return bucket.withPolicy(Optional.empty());
  }

  /** Returns the {@code PolicyStatus}: whether the policy or the ACL grants public access. */
  public static S3Response status(Bucket bucket) {
    boolean byAcl = ObjectOwnership.hasAcls(bucket) && BucketAcl.of(bucket).isPublic();
    if (!byAcl && bucket.policy().isEmpty()) {
      throw new S3Exception(S3Error.NoSuchBucketPolicy);
    }
    var isPublic = byAcl || isPublic(bucket.policy().orElseThrow());
    return S3Response.xml(
        200,
        XmlWriter.document("PolicyStatus").text("IsPublic", Boolean.toString(isPublic)).bytes());
  }

  /** An invalid stored policy allows nothing. */
  private static boolean isPublic(String policy) {
    try {
      return PolicyDocument.parse(policy).isPublic();
    } catch (PolicySyntaxException unreadable) {
      return false;
    }
  }

  /** Parses and validates the policy; fails with MalformedPolicy. */
  static PolicyDocument check(Bucket bucket, byte[] body) {
    return check(bucket, body, UnaryOperator.identity());
  }

  private static PolicyDocument check(Bucket bucket, byte[] body, UnaryOperator<String> bound) {
    int most =
        switch (bucket.kind()) {
          case DIRECTORY -> PolicyDocument.DIRECTORY_BUCKET_BYTES_MAX;
          case GENERAL_PURPOSE -> GENERAL_BYTES_MAX;
        };
    if (body.length > most) {
      throw malformed(
          "Normalized policy document exceeds the maximum allowed size of " + most + " bytes");
    }
    try {
      var policy = PolicyDocument.parse(bound.apply(text(body)));
      BucketPolicies.check(policy, bucket.arn(), bucket.kind() == BucketKind.DIRECTORY);
      return policy;
    } catch (PolicySyntaxException refused) {
      var message = refused.getMessage();
      throw malformed(message == null ? S3Error.MalformedPolicy.message() : message);
    }
  }

  /** Fails with AccessDenied if the policy is public and the public access block forbids that. */
  private static void requireNotBlocked(S3Call call, Bucket bucket, PolicyDocument policy) {
    if (bucket.publicAccessBlock().filter(PublicAccessBlock::blockPublicPolicy).isPresent()
        && policy.isPublic()) {
      var service = bucket.kind() == BucketKind.DIRECTORY ? "s3express" : "s3";
      throw PublicAccess.blockedPolicy(call, service + ":PutBucketPolicy", bucket);
    }
  }

  private static String text(byte[] body) {
    try {
      return SavedText.decode(body);
    } catch (CharacterCodingException notText) {
      throw malformed(S3Error.MalformedPolicy.message() + ": " + notText.getMessage());
    }
  }

  private static S3Exception malformed(String message) {
    return new S3Exception(S3Error.MalformedPolicy, message);
  }
}
