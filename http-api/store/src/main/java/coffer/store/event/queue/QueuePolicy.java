package coffer.store.event.queue;

import coffer.policy.ParsedDocuments;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicyEvaluator;
import coffer.policy.PolicyRules;
import coffer.policy.Principal;
import coffer.policy.RequestContext;
import coffer.policy.ResourcePolicies;
import coffer.policy.ResourceType;
import coffer.policy.ServiceTable;
import coffer.policy.Verdict;
import coffer.policy.Wildcard;
import coffer.store.event.Event;
import coffer.store.event.Queue;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Who may do what with a queue. Its policy has the part that a bucket's has: within the account
 * either it or an identity policy has to allow. Immutable.
 */
public final class QueuePolicy {
  /**
   * The actions of SQS. Batches have none, but published policies allow them beside those of their
   * entries; since they apply to no resource, a Deny cannot name them.
   */
  public static final ServiceTable<RequestContext> TABLE =
      ServiceTable.<RequestContext>of("sqs")
          .actions(
              ResourceType.of("arn:aws:sqs:*:*:*"),
              """
              AddPermission CancelMessageMoveTask ChangeMessageVisibility CreateQueue DeleteMessage
              DeleteQueue GetQueueAttributes GetQueueUrl ListDeadLetterSourceQueues
              ListMessageMoveTasks ListQueueTags ListQueues PurgeQueue ReceiveMessage
              RemovePermission SendMessage SetQueueAttributes StartMessageMoveTask TagQueue
              UntagQueue
              """)
          .actions(
              resource -> false, "ChangeMessageVisibilityBatch DeleteMessageBatch SendMessageBatch")
          .build();

  private static final ParsedDocuments<PolicyDocument> POLICIES = ParsedDocuments.policies();

  private final String account;
  private final Map<String, String> tags;
  private final Optional<PolicyDocument> policy;

  private QueuePolicy(String account, Map<String, String> tags, Optional<PolicyDocument> policy) {
    this.account = account;
    this.tags = tags;
    this.policy = policy;
  }

  /** Parses the policy of a stored queue. */
  public static QueuePolicy of(Queue queue) {
    var policy = Optional.of(queue.settings().policy()).filter(json -> !json.isEmpty());
    return new QueuePolicy(queue.account(), queue.tags(), policy.map(POLICIES::of));
  }

  /** For calls about the account, or about a queue of it that does not exist. */
  public static QueuePolicy none(String account) {
    return new QueuePolicy(account, Map.of(), Optional.empty());
  }

  /**
   * Checks a new policy.
   *
   * @throws coffer.policy.PolicySyntaxException naming the first invalid element
   */
  public static void check(String json, String arn) {
    PolicyRules.ofKey(TABLE)
        .check(PolicyDocument.parse(json), arn, resource -> Wildcard.matches(resource, arn));
  }

  /** The tags of the queue. */
  public Map<String, String> tags() {
    return tags;
  }

  /**
   * @param action without {@code sqs:}
   */
  public Verdict decide(String action, String arn, RequestContext request) {
    return PolicyEvaluator.evaluate(
        TABLE.request("sqs:" + action, arn, request), ResourcePolicies.ofBucket(account, policy));
  }

  /**
   * Whether a bucket may send its events. As on AWS, the policy must allow that to the service S3;
   * but a queue without one takes the events of its own account.
   */
  public boolean admits(String arn, Event.Source bucket, Instant now) {
    if (policy.isEmpty()) {
      return bucket.account().equals(account);
    }
    var service =
        Principal.awsService(
            "s3.amazonaws.com", account, "arn:aws:s3:::" + bucket.name(), bucket.account(), now);
    var request =
        new QueueRequest(service, now, bucket.region(), QueueRequest.Client.SERVICE, account, tags);
    return decide("SendMessage", arn, request).allowed();
  }
}
