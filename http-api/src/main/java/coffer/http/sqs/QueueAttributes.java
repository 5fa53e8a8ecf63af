package coffer.http.sqs;

import coffer.iam.binding.PrincipalBinding;
import coffer.policy.PolicySyntaxException;
import coffer.store.event.Bound;
import coffer.store.event.Queue;
import coffer.store.event.queue.Messages;
import coffer.store.event.queue.QueuePolicy;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** The attributes of a queue as clients write and read them. */
record QueueAttributes(PrincipalBinding principals, String region) {
  static final int WAIT_SECONDS_MAX = 20;

  private static final String VISIBILITY = "VisibilityTimeout";
  private static final String WAIT = "ReceiveMessageWaitTimeSeconds";
  private static final String RETENTION = "MessageRetentionPeriod";
  private static final String MESSAGE_BYTES = "MaximumMessageSize";
  private static final String POLICY = "Policy";
  private static final String BACKLOG_BYTES = "CofferMaximumBacklogSize";
  private static final String WHEN_FULL = "CofferWhenFull";
  private static final String VISIBLE = "ApproximateNumberOfMessages";
  private static final String HIDDEN = "ApproximateNumberOfMessagesNotVisible";
  private static final String ALL = "All";

  private static final int RETENTION_SECONDS_MIN = 60;
  private static final int RETENTION_SECONDS_MAX = 14 * 24 * 3600;

  /** No event is larger, so none is ever refused for its size. */
  private static final int MESSAGE_BYTES_MIN = 8192;

  /** The features that these queues lack, with the value by which a client switches each off. */
  private static final Map<String, String> OFF =
      Map.of(
          "DelaySeconds", "0",
          "FifoQueue", "false",
          "ContentBasedDeduplication", "false",
          "DeduplicationScope", "",
          "FifoThroughputLimit", "",
          "RedrivePolicy", "",
          "RedriveAllowPolicy", "",
          "SqsManagedSseEnabled", "false",
          "KmsMasterKeyId", "",
          "KmsDataKeyReusePeriodSeconds", "300");

  /** Shown only by name, since SDKs map the names of all others to an enumeration. */
  private static final Set<String> OWN = Set.of(BACKLOG_BYTES, WHEN_FULL);

  /** The queue with the given attributes in place of its own. */
  Queue set(Queue queue, Map<String, String> given, Instant now) {
    var values = settable(queue);
    given.forEach((name, value) -> requireSettable(name, value, values.keySet()));
    values.putAll(given);
    var policy = given.get(POLICY);
    return queue.with(
        new Bound(
            number(values, RETENTION, RETENTION_SECONDS_MIN, RETENTION_SECONDS_MAX),
            number(values, BACKLOG_BYTES, MESSAGE_BYTES_MIN, (int) Bound.USUAL.bytes()),
            refusesWrites(values.getOrDefault(WHEN_FULL, ""))),
        new Queue.Settings(
            number(values, VISIBILITY, 0, Messages.HIDDEN_SECONDS_MAX),
            number(values, WAIT, 0, WAIT_SECONDS_MAX),
            number(values, MESSAGE_BYTES, MESSAGE_BYTES_MIN, Queue.Settings.USUAL.messageBytes()),
            policy == null ? queue.settings().policy() : bound(policy, queue)),
        now.getEpochSecond());
  }

  private static void requireSettable(String name, String value, Set<String> settable) {
    var off = OFF.get(name);
    if (off == null && !settable.contains(name)) {
      throw unknown(name);
    }
    if (off != null && !off.equalsIgnoreCase(value)) {
      throw invalid(name, "Not supported; it must be " + (off.isEmpty() ? "empty" : off));
    }
  }

  private static int number(Map<String, String> values, String name, int min, int max) {
    return Parameters.within(values.getOrDefault(name, ""), min, max)
        .orElseThrow(() -> invalid(name, "Must be between %d and %d".formatted(min, max)));
  }

  private static boolean refusesWrites(String whenFull) {
    return switch (whenFull) {
      case "refuse" -> true;
      case "drop" -> false;
      default -> throw invalid(WHEN_FULL, "Must be drop or refuse");
    };
  }

  private String bound(String policy, Queue queue) {
    if (policy.isEmpty()) {
      return policy;
    }
    try {
      var bound = principals.boundPolicy(policy);
      QueuePolicy.check(bound, queue.arn(region));
      return bound;
    } catch (PolicySyntaxException wrong) {
      throw invalid(POLICY, String.valueOf(wrong.getMessage()));
    }
  }

  /** The attributes that a client can change; the policy is empty if there is none. */
  Map<String, String> settable(Queue queue) {
    var settings = queue.settings();
    var values = new LinkedHashMap<String, String>();
    values.put(VISIBILITY, Integer.toString(settings.visibilitySeconds()));
    values.put(WAIT, Integer.toString(settings.waitSeconds()));
    values.put(RETENTION, Long.toString(queue.bound().seconds()));
    values.put(MESSAGE_BYTES, Integer.toString(settings.messageBytes()));
    values.put(POLICY, principals.shownPolicy(settings.policy()));
    values.put(BACKLOG_BYTES, Long.toString(queue.bound().bytes()));
    values.put(WHEN_FULL, queue.bound().refusesWrites() ? "refuse" : "drop");
    return values;
  }

  /**
   * Those of the named attributes that have a value.
   *
   * @param counts is asked only if a name needs it
   */
  Map<String, String> get(Queue queue, List<String> names, Supplier<Messages.Counts> counts) {
    var values = settable(queue);
    values.put("QueueArn", queue.arn(region));
    values.put("CreatedTimestamp", Long.toString(queue.createdSecond()));
    values.put("LastModifiedTimestamp", Long.toString(queue.modifiedSecond()));
    values.put("DelaySeconds", "0");
    values.put("SqsManagedSseEnabled", "false");
    values.put("ApproximateNumberOfMessagesDelayed", "0");
    if (!Collections.disjoint(names, Set.of(ALL, VISIBLE, HIDDEN))) {
      var counted = counts.get();
      values.put(VISIBLE, Long.toString(counted.visible()));
      values.put(HIDDEN, Long.toString(counted.hidden()));
    }
    for (var name : names) {
      if (!name.equals(ALL) && !values.containsKey(name) && !OFF.containsKey(name)) {
        throw unknown(name);
      }
    }
    values.keySet().removeIf(name -> !isAsked(name, names));
    values.values().removeIf(String::isEmpty);
    return values;
  }

  private static boolean isAsked(String name, List<String> names) {
    return names.contains(name) || names.contains(ALL) && !OWN.contains(name);
  }

  private static SqsException unknown(String name) {
    return new SqsException(
        SqsError.InvalidAttributeName, "Unknown Attribute " + SqsException.shown(name) + ".");
  }

  private static SqsException invalid(String name, String reason) {
    return new SqsException(
        SqsError.InvalidAttributeValue,
        "Invalid value for the parameter %s. Reason: %s.".formatted(name, reason));
  }
}
