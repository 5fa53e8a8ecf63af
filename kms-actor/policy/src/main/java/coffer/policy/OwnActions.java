package coffer.policy;

import java.util.Set;
import java.util.TreeSet;

/**
 * The actions that Coffer adds to those of AWS. An Allow covers them only if it names them, since a
 * wildcard was written without them in mind. A Deny covers them like any other.
 */
final class OwnActions {
  /** Those in the services of AWS, where only the full name counts. */
  private static final Set<String> AMONG_AWS = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

  static {
    AMONG_AWS.addAll(
        Set.of(
            "iam:ImportAccessKey",
            "s3:GetBucketQuota",
            "s3:ImportObject",
            "s3:ListenBucketNotification",
            "s3:PutBucketQuota",
            "s3express:EndPrincipalSessions",
            "s3express:EndSessions",
            "s3express:GetBucketQuota",
            "s3express:ListSessions",
            "s3express:PutBucketQuota"));
  }

  private OwnActions() {}

  /** Whether a text is the name of such an action, or any pattern of the admin API. */
  static boolean has(String action) {
    return isOfAdminApi(action) || AMONG_AWS.contains(action);
  }

  private static boolean isOfAdminApi(String action) {
    return action.regionMatches(
        true, 0, Statement.ADMIN_PREFIX, 0, Statement.ADMIN_PREFIX.length());
  }
}
