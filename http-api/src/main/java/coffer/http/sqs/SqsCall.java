package coffer.http.sqs;

import coffer.http.auth.admission.Admission;
import coffer.http.wire.S3Request;
import coffer.policy.Principal;
import coffer.policy.Verdict;
import coffer.store.event.queue.QueuePolicy;
import coffer.store.event.queue.QueueRequest;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** An authenticated call. */
record SqsCall(
    String operation,
    Parameters parameters,
    Principal caller,
    S3Request request,
    String region,
    Instant now,
    Admission admission) {
  /** As on AWS, no policy lets another account make these calls. */
  private static final Set<String> OF_OWNER =
      Set.of("DeleteQueue", "SetQueueAttributes", "ListQueueTags", "TagQueue", "UntagQueue");

  /** With these the account's root user repairs a policy that locks everybody out. */
  private static final Set<String> OF_ROOT =
      Set.of("GetQueueUrl", "GetQueueAttributes", "SetQueueAttributes");

  /** The queue that the parameter {@code QueueUrl} names. */
  QueueName queue() {
    return QueueName.ofUrl(parameters.required("QueueUrl"));
  }

  /** The tags that the call adds. */
  Map<String, String> tags() {
    return switch (operation) {
      case "TagQueue" -> parameters.map("Tags");
      // The JSON protocol has this one name in lower case.
      case "CreateQueue" -> parameters.map(parameters.members().has("tags") ? "tags" : "Tags");
      default -> Map.of();
    };
  }

  /** Fails unless the caller may make this call. A batch needs the permission of its entries. */
  void authorize(QueueName queue, QueuePolicy policy) {
    authorize(operation.replace("Batch", ""), queue, policy);
  }

  void authorize(String action, QueueName queue, QueuePolicy policy) {
    if (admission.refusesOwner(queue.account())) {
      throw new SqsException(
          SqsError.AccessDeniedException,
          "All access to this queue is disabled: its account is suspended.");
    }
    boolean owner = caller.account().equals(queue.account());
    if (owner && caller.type() == Principal.Type.ROOT && OF_ROOT.contains(action)) {
      return;
    }
    var facts = new QueueRequest(caller, now, region, client(), queue.account(), policy.tags());
    var counted = owner || !OF_OWNER.contains(action) ? policy : QueuePolicy.none(queue.account());
    if (counted.decide(action, queue.arn(region), facts) instanceof Verdict.Denied denied) {
      throw new SqsException(SqsError.AccessDeniedException, denied.message());
    }
  }

  /** Whether the caller has left, or its account or that of the queue has been suspended since. */
  boolean isOver(String owner) {
    return request.connection().isClosed()
        || !admission.serves(owner)
        || !admission.serves(caller.account());
  }

  private QueueRequest.Client client() {
    var keys = new LinkedHashSet<>(tags().keySet());
    if (operation.equals("UntagQueue")) {
      keys.addAll(parameters.texts("TagKeys"));
    }
    return new QueueRequest.Client(
        request.tls(),
        request.remoteAddress(),
        request.headers().first("user-agent"),
        tags(),
        keys);
  }
}
