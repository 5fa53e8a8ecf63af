package coffer.http.declared;

import coffer.http.sqs.SqsEndpoint;
import coffer.store.event.Bound;
import coffer.store.event.Queue;
import coffer.store.event.Targets;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Queues, whose settings are the attributes of SQS. */
record DeclaredQueues(RootCalls calls, SqsEndpoint sqs, Targets<Queue> rows) implements Resources {
  private static final String POLICY = "Policy";

  @Override
  public Optional<Found> find(Declaration declared) {
    return rows.find(Queue.id(declared.account(), declared.name())).map(row -> found(row.target()));
  }

  private Found found(Queue queue) {
    var settings = new HashMap<>(sqs.settableAttributes(queue));
    settings.computeIfPresent(POLICY, (_, policy) -> Comparables.ofJson(policy));
    return new Found(queue.nonce(), settings);
  }

  @Override
  public String comparable(Declaration declared, Declaration.Value value) {
    return value.setting().equals(POLICY) ? Comparables.ofJson(value.text()) : value.text();
  }

  @Override
  public Optional<String> usual(Declaration declared, String setting) {
    return rows.find(Queue.id(declared.account(), declared.name()))
        .map(row -> row.target().with(Bound.USUAL, Queue.Settings.USUAL, 0))
        .map(blank -> sqs.settableAttributes(blank).get(setting));
  }

  @Override
  public Optional<String> create(Declaration declared) {
    call(declared, "CreateQueue", Map.of("QueueName", declared.name()));
    return Optional.empty();
  }

  @Override
  public void set(Declaration declared, Declaration.Value value) {
    var url = "/" + declared.account() + "/" + declared.name();
    var attribute = Map.of(value.setting(), value.text());
    call(declared, "SetQueueAttributes", Map.of("QueueUrl", url, "Attributes", attribute));
  }

  private JsonNode call(Declaration declared, String operation, Map<String, ?> parameters) {
    return calls.sqs(sqs, declared.account(), operation, parameters);
  }
}
