package coffer.http.sqs;

import coffer.iam.operation.Fields;
import coffer.store.event.Bound;
import coffer.store.event.Queue;
import coffer.store.event.queue.QueuePolicy;
import coffer.store.event.queue.Queues;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** The calls that create, find, configure and delete queues. They block. */
final class QueueCalls {
  /** Of one account, and of one page of a listing. */
  static final int QUEUES_MAX = 1000;

  private final Queues queues;
  private final QueueRows rows;
  private final QueueAttributes attributes;

  QueueCalls(Queues queues, String region) {
    this.queues = queues;
    this.rows = new QueueRows(queues);
    this.attributes = new QueueAttributes(queues.principals(), region);
  }

  /** Succeeds for a queue that exists, if it has the given attributes. */
  Fields create(SqsCall call) {
    var name = QueueName.chosen(call.caller().account(), call.parameters().required("QueueName"));
    QueueRows.untilStored(() -> created(call, name));
    return url(call, name);
  }

  private boolean created(SqsCall call, QueueName name) {
    var row = rows.find(name);
    var policy = QueueRows.policyOf(name, row);
    call.authorize(name, policy);
    if (!call.tags().isEmpty()) {
      call.authorize("TagQueue", name, policy);
    }
    var given = call.parameters().map("Attributes");
    var queue =
        attributes
            .set(blank(name, call.now().getEpochSecond()), given, call.now())
            .with(QueueTags.added(Map.of(), call.tags()));
    if (row.isPresent()) {
      requireSame(row.get().target(), queue, call);
      return true;
    }
    if (rows.count(name.account()) >= QUEUES_MAX) {
      throw new SqsException(
          SqsError.OverLimit, "An account can have at most " + QUEUES_MAX + " queues.");
    }

    return rows.store(queue, 0);
  }

  static Queue blank(QueueName name, long second) {
    return new Queue(
        name.account(),
        name.name(),
        UUID.randomUUID().toString(),
        Bound.USUAL,
        Queue.Settings.USUAL,
        Map.of(),
        second,
        second);
  }

  private void requireSame(Queue stored, Queue wanted, SqsCall call) {
    var has = attributes.settable(stored);
    var wants = attributes.settable(wanted);
    var other =
        call.parameters().map("Attributes").keySet().stream()
            .filter(name -> !has.getOrDefault(name, "").equals(wants.getOrDefault(name, "")))
            .map(name -> "a different value for attribute " + name)
            .findFirst();
    if (!stored.tags().entrySet().containsAll(wanted.tags().entrySet())) {
      other = Optional.of("different tags");
    }
    if (other.isPresent()) {
      throw new SqsException(
          SqsError.QueueNameExists,
          "A queue already exists with the same name and " + other.get() + ".");
    }
  }

  Fields delete(SqsCall call) {
    var id = call.queue().id();
    QueueRows.untilStored(
        () -> {
          long version = rows.current(call, call.queue()).version();
          // Messages that outlast their queue would be reported as lost.
          queues.messages().purge(id);
          return queues.rows().delete(id, version).toCompletableFuture().join();
        });
    // Those that have arrived meanwhile must not reach a new queue of this name.
    queues.messages().purge(id);
    return new Fields();
  }

  Fields url(SqsCall call) {
    var owner = call.parameters().text("QueueOwnerAWSAccountId").orElse(call.caller().account());
    var name = QueueName.possible(owner, call.parameters().required("QueueName"));
    rows.current(call, name);
    return url(call, name);
  }

  private static Fields url(SqsCall call, QueueName name) {
    return new Fields().with("QueueUrl", name.url(call.request()));
  }

  /** The token of a page is the name before it. */
  Fields list(SqsCall call) {
    var account = call.caller().account();
    call.authorize(new QueueName(account, ""), QueuePolicy.none(account));
    var parameters = call.parameters();
    int limit = parameters.number("MaxResults", 1, QUEUES_MAX).orElse(Integer.MAX_VALUE);
    var after = parameters.text("NextToken").orElse("");
    var names =
        rows.names(account, parameters.text("QueueNamePrefix").orElse(""), after, limit + 1L);
    var urls =
        names.stream().limit(limit).map(name -> new QueueName(account, name).url(call.request()));
    return new Fields()
        .with("QueueUrls", names.isEmpty() ? null : urls.toList())
        .with("NextToken", names.size() > limit ? names.get(limit - 1) : null);
  }

  Fields attributes(SqsCall call) {
    var queue = rows.current(call, call.queue()).target();
    var shown =
        attributes.get(
            queue,
            call.parameters().texts("AttributeNames"),
            () -> queues.messages().count(queue.id()));
    return new Fields().with("Attributes", shown.isEmpty() ? null : shown);
  }

  Map<String, String> settableAttributes(Queue queue) {
    return attributes.settable(queue);
  }

  Fields setAttributes(SqsCall call) {
    var given = call.parameters().map("Attributes");
    if (given.isEmpty()) {
      throw Parameters.missing("Attributes");
    }
    rows.change(call, queue -> attributes.set(queue, given, call.now()));
    return new Fields();
  }

  Fields tags(SqsCall call) {
    var tags = rows.current(call, call.queue()).target().tags();
    return new Fields().with("Tags", tags.isEmpty() ? null : new TreeMap<>(tags));
  }

  Fields tag(SqsCall call) {
    if (call.tags().isEmpty()) {
      throw Parameters.missing("Tags");
    }
    rows.change(call, queue -> queue.with(QueueTags.added(queue.tags(), call.tags())));
    return new Fields();
  }

  Fields untag(SqsCall call) {
    var keys = call.parameters().texts("TagKeys");
    if (keys.isEmpty()) {
      throw Parameters.missing("TagKeys");
    }
    rows.change(call, queue -> queue.with(QueueTags.removed(queue.tags(), keys)));
    return new Fields();
  }
}
