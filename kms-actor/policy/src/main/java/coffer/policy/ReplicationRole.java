package coffer.policy;

import coffer.policy.Principal.TemporarySession;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The role that every account has for replication; see {@link Principal#replication}. */
final class ReplicationRole {
  /** IAM allows no colon in a name, so no other role can have this one. */
  private static final String NAME = "coffer:replication";

  private static final String ID = "AROACOFFERREPLICATION";
  private static final PolicyDocument POLICY =
      PolicyDocument.parse(
          """
          {"Statement": {"Effect": "Allow", "Action": "kms:Decrypt", "Resource": "*"}}
          """);

  private ReplicationRole() {}

  static Principal session(String account, String bucketArn, Instant now) {
    var bucket =
        bucketArn.substring(Math.max(bucketArn.lastIndexOf(':'), bucketArn.lastIndexOf('/')) + 1);
    var source =
        Map.of(
            GlobalKeys.SOURCE_ARN, List.of(bucketArn), GlobalKeys.SOURCE_ACCOUNT, List.of(account));
    var role = "arn:aws:iam::" + account + ":role/" + NAME;
    return new Principal(
        Principal.Type.ASSUMED_ROLE,
        account,
        "arn:aws:sts::" + account + ":assumed-role/" + NAME + "/" + bucket,
        ID + ":" + bucket,
        bucket,
        List.of(POLICY),
        Map.of(),
        Optional.of(new TemporarySession(role, now, Optional.empty(), Set.of(), source)),
        List.of(),
        Map.of());
  }
}
