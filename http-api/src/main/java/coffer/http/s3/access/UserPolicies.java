package coffer.http.s3.access;

import coffer.kms.key.KmsTable;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicyRules;
import coffer.policy.PolicySyntaxException;
import coffer.policy.ServiceTable;
import coffer.store.event.queue.QueuePolicy;
import java.util.List;
import java.util.stream.Stream;

/** The validation of identity policies. */
public final class UserPolicies {
  private static final List<ServiceTable<?>> WITHOUT_SQS =
      List.of(S3Table.TABLE, S3ExpressTable.TABLE, KmsTable.table(), StsTable.TABLE);
  private static final PolicyRules RULES_WITHOUT_SQS = PolicyRules.ofIdentity(WITHOUT_SQS);
  private static final PolicyRules RULES =
      PolicyRules.ofIdentity(
          Stream.concat(WITHOUT_SQS.stream(), Stream.of(QueuePolicy.TABLE)).toList());

  private UserPolicies() {}

  /**
   * @throws PolicySyntaxException naming the invalid element
   */
  public static void check(PolicyDocument policy) {
    RULES.check(policy);
  }

  /** Like {@link #check}, which accepts any action of the admin API, with the table of those. */
  public static void check(PolicyDocument policy, ServiceTable<?> admin) {
    PolicyRules.ofIdentity(
            Stream.concat(WITHOUT_SQS.stream(), Stream.of(QueuePolicy.TABLE, admin)).toList())
        .check(policy);
  }

  /** Like {@link #check} in the releases without queues, which accepted any action of SQS. */
  public static void checkWithoutSqs(PolicyDocument policy) {
    RULES_WITHOUT_SQS.check(policy);
  }
}
