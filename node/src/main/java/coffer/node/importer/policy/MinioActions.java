package coffer.node.importer.policy;

import coffer.policy.Wildcard;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The actions of Coffer that an imported policy can allow, each with the actions that MinIO checks
 * for the same requests. Wildcards are expanded to these, so they never reach what MinIO lacks or
 * keeps for administrators, such as quotas.
 */
final class MinioActions {
  /** The kinds of resource. */
  enum Scope {
    OBJECT,
    BUCKET,
    ACCOUNT
  }

  /**
   * @param allowedBy MinIO's actions, of which one is enough
   */
  record Action(String name, Scope scope, List<String> allowedBy) {
    /** Whether a pattern in a statement of the given effect covers the action. */
    boolean isMeantBy(String pattern, boolean allow) {
      return allowedBy.stream().anyMatch(one -> Wildcard.matchesIgnoringCase(pattern, one))
          || (!allow && Wildcard.matchesIgnoringCase(pattern, name))
          || (!allow && name.equals("s3:PutBucketCORS") && pattern.equals("s3:DeleteBucketCors"));
    }
  }

  /** After a colon: MinIO's actions, where they are not just the one of the same name. */
  static final List<Action> ALL =
      Stream.of(
              table(
                  Scope.OBJECT,
                  """
                  AbortMultipartUpload BypassGovernanceRetention DeleteObject DeleteObjectTagging
                  DeleteObjectVersion:DeleteObject DeleteObjectVersionTagging:DeleteObjectTagging
                  GetObject GetObjectAcl:GetBucketPolicy GetObjectAttributes GetObjectLegalHold
                  GetObjectRetention GetObjectTagging GetObjectVersion:GetObject:GetObjectVersion
                  GetObjectVersionAttributes GetObjectVersionTagging:GetObjectTagging
                  ListMultipartUploadParts PutObject PutObjectLegalHold PutObjectRetention
                  PutObjectTagging PutObjectVersionTagging:PutObjectTagging RestoreObject
                  """),
              table(
                  Scope.BUCKET,
                  """
                  CreateBucket DeleteBucket DeleteBucketPolicy GetBucketAcl:GetBucketPolicy
                  GetBucketCORS GetBucketLocation GetBucketLogging:GetBucketPolicy
                  GetBucketNotification GetBucketObjectLockConfiguration GetBucketPolicy
                  GetBucketPolicyStatus GetBucketPublicAccessBlock:GetBucketPolicy
                  GetBucketRequestPayment:GetBucketPolicy GetBucketTagging GetBucketVersioning
                  GetBucketWebsite:GetBucketPolicy GetEncryptionConfiguration
                  GetLifecycleConfiguration GetReplicationConfiguration ListBucket
                  ListBucketMultipartUploads ListBucketVersions:ListBucket:ListBucketVersions
                  ListenBucketNotification
                  PutBucketCORS PutBucketNotification PutBucketObjectLockConfiguration
                  PutBucketPolicy PutBucketPublicAccessBlock:PutBucketPolicy PutBucketTagging
                  PutBucketVersioning PutEncryptionConfiguration PutLifecycleConfiguration
                  PutReplicationConfiguration
                  """),
              table(Scope.ACCOUNT, "ListAllMyBuckets"))
          .flatMap(List::stream)
          .toList();

  /** MinIO's actions for requests that Coffer does not serve, or that another action decides. */
  private static final Set<String> ABSENT =
      Set.of(
          "s3:ForceDeleteBucket",
          "s3:GetObjectVersionForReplication",
          "s3:HeadBucket",
          "s3:ListenNotification",
          "s3:PutObjectFanOut",
          "s3:ReplicateDelete",
          "s3:ReplicateObject",
          "s3:ReplicateTags",
          "s3:ResetBucketReplicationState");

  private MinioActions() {}

  private static List<Action> table(Scope scope, String text) {
    var actions = new ArrayList<Action>();
    for (var entry : text.strip().split("\\s+", -1)) {
      var names = Stream.of(entry.split(":", -1)).map(name -> "s3:" + name).toList();
      var allowedBy = names.size() == 1 ? names : names.subList(1, names.size());
      actions.add(new Action(names.getFirst(), scope, allowedBy));
    }
    return actions;
  }

  /** Whether a pattern covers an action of the table, with either effect. */
  static boolean has(String pattern) {
    return ALL.stream().anyMatch(action -> action.isMeantBy(pattern, false));
  }

  /** Whether an action is known to decide no request that an imported policy can allow. */
  static boolean isAbsent(String pattern) {
    return Stream.of("admin:", "kms:", "sts:").anyMatch(pattern::startsWith)
        || ABSENT.stream().anyMatch(one -> Wildcard.matchesIgnoringCase(pattern, one));
  }
}
