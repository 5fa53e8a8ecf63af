package coffer.http.sqs;

import coffer.iam.operation.Fields;
import coffer.store.checksum.RunningChecksum;
import coffer.store.event.Queue;
import coffer.store.event.Targets;
import coffer.store.event.queue.Messages;
import coffer.store.event.queue.Messages.Extended;
import coffer.store.event.queue.Messages.Extension;
import coffer.store.event.queue.Messages.Message;
import coffer.store.event.queue.Queues;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The calls of consumers. They block. */
final class MessageCalls {
  private static final String HANDLE = "ReceiptHandle";
  private static final String VISIBILITY = "VisibilityTimeout";

  private final Queues queues;
  private final Messages messages;
  private final QueueRows rows;

  MessageCalls(Queues queues) {
    this.queues = queues;
    this.messages = queues.messages();
    this.rows = new QueueRows(queues);
  }

  Fields receive(SqsCall call) {
    var queue = rows.recent(call, call.queue());
    var given = call.parameters();
    int limit = given.number("MaxNumberOfMessages", 1, EntryBatch.ENTRIES_MAX).orElse(1);
    int hidden = hiddenSeconds(given).orElse(queue.settings().visibilitySeconds());
    int wait =
        given
            .number("WaitTimeSeconds", 0, QueueAttributes.WAIT_SECONDS_MAX)
            .orElse(queue.settings().waitSeconds());
    var names = new HashSet<>(given.texts("AttributeNames"));
    names.addAll(given.texts("MessageSystemAttributeNames"));
    var received =
        queues
            .polls()
            .await(
                queue.id(),
                Duration.ofSeconds(wait),
                () -> call.isOver(queue.account()) || !isUnchanged(queue),
                () -> messages.receive(queue.id(), limit, hidden));
    if (received.messages().isEmpty() && received.overLimit()) {
      throw new SqsException(
          SqsError.OverLimit, "Too many messages have been received and not deleted.");
    }
    var shown = received.messages().stream().map(each -> shown(queue, each, names)).toList();
    return new Fields().with("Messages", shown.isEmpty() ? null : shown);
  }

  /** A wait ends when the queue that it was allowed for is deleted or gets another policy. */
  private boolean isUnchanged(Queue queue) {
    return queues.rows().find(queue.id()).stream()
        .map(Targets.Versioned::target)
        .anyMatch(
            now ->
                now.nonce().equals(queue.nonce())
                    && now.settings().policy().equals(queue.settings().policy()));
  }

  private static Optional<Integer> hiddenSeconds(Parameters given) {
    return given.number(VISIBILITY, 0, Messages.HIDDEN_SECONDS_MAX);
  }

  private static Fields shown(Queue queue, Message message, Set<String> names) {
    var id = queue.id() + "/" + message.receipt().sequence();
    var attributes = attributes(message);
    if (!names.contains("All")) {
      attributes.keySet().retainAll(names);
    }
    return new Fields()
        .with("MessageId", UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)).toString())
        .with(HANDLE, new ReceiptHandles(queue).write(message.receipt()))
        .with("MD5OfBody", md5(message.body()))
        .with("Body", message.body())
        .with("Attributes", attributes.isEmpty() ? null : attributes);
  }

  private static String md5(String body) {
    var bytes = body.getBytes(StandardCharsets.UTF_8);
    var digest = RunningChecksum.md5();
    digest.update(bytes, 0, bytes.length);
    return HexFormat.of().formatHex(digest.finish());
  }

  private static Map<String, String> attributes(Message message) {
    var values = new LinkedHashMap<String, String>();
    values.put("SenderId", "s3.amazonaws.com");
    values.put("SentTimestamp", Long.toString(message.sentMillis()));
    values.put("ApproximateReceiveCount", Integer.toString(message.receives()));
    values.put("ApproximateFirstReceiveTimestamp", Long.toString(message.firstReceivedMillis()));
    return values;
  }

  /** Any handle of the message will do, also one whose time is over. */
  Fields delete(SqsCall call) {
    var queue = rows.recent(call, call.queue());
    messages.delete(queue.id(), List.of(receipt(queue, call.parameters()).sequence()));
    return new Fields();
  }

  Fields deleteBatch(SqsCall call) {
    var queue = rows.recent(call, call.queue());
    var batch = new EntryBatch(call.parameters());
    var sequences = batch.read(entry -> receipt(queue, entry).sequence());
    messages.delete(queue.id(), List.copyOf(sequences.values()));
    return batch.result();
  }

  private static Messages.Receipt receipt(Queue queue, Parameters given) {
    return new ReceiptHandles(queue).read(given.required(HANDLE));
  }

  Fields changeVisibility(SqsCall call) {
    var queue = rows.recent(call, call.queue());
    var outcomes = messages.extend(queue.id(), List.of(extension(queue, call.parameters())));
    var refusal = refusal(outcomes.getFirst(), SqsError.InvalidParameterValueException);
    if (refusal.isPresent()) {
      throw refusal.get();
    }
    return new Fields();
  }

  Fields changeVisibilityBatch(SqsCall call) {
    var queue = rows.recent(call, call.queue());
    var batch = new EntryBatch(call.parameters());
    var extensions = batch.read(entry -> extension(queue, entry));
    var outcomes = messages.extend(queue.id(), List.copyOf(extensions.values())).iterator();
    for (var id : extensions.keySet()) {
      refusal(outcomes.next(), SqsError.ReceiptHandleIsInvalid)
          .ifPresent(why -> batch.refuse(id, why));
    }
    return batch.result();
  }

  private static Extension extension(Queue queue, Parameters given) {
    return new Extension(
        receipt(queue, given),
        hiddenSeconds(given).orElseThrow(() -> Parameters.missing(VISIBILITY)));
  }

  /**
   * Consumers know an expired handle by this code and sentence. SQS does not answer with the
   * MessageNotInflight of its reference: https://github.com/aws/aws-sdk-java/issues/1628.
   */
  private static Optional<SqsException> refusal(Extended outcome, SqsError ifExpired) {
    return switch (outcome) {
      case DONE -> Optional.empty();
      case NOT_IN_FLIGHT ->
          Optional.of(
              new SqsException(
                  ifExpired,
                  "Value for parameter ReceiptHandle is invalid. Reason: Message does not exist or"
                      + " is not available for visibility timeout change."));
      case TOO_LONG ->
          Optional.of(
              new SqsException(
                  SqsError.InvalidParameterValueException,
                  "The total VisibilityTimeout of the message is beyond the limit of %d seconds."
                      .formatted(Messages.HIDDEN_SECONDS_MAX)));
    };
  }

  Fields purge(SqsCall call) {
    messages.purge(rows.current(call, call.queue()).target().id());
    return new Fields();
  }
}
