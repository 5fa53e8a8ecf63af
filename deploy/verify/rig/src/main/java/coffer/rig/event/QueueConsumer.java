package coffer.rig.event;

import coffer.lab.cluster.ClusterUnderTest;
import coffer.lab.cluster.RootClient;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/**
 * A queue and its consumer, which goes from node to node. It forgets some messages without deleting
 * them, as if it had crashed, so these must come again.
 */
final class QueueConsumer implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int FORGETS_ONE_IN = 20;
  private static final int VISIBILITY_SECONDS = 2;
  private static final Duration PAUSE = Duration.ofMillis(100);

  private final Inbox inbox = new Inbox();
  private final List<RootClient> nodes;
  private final Random random;
  private final String url;
  private volatile boolean closed;

  /** Creates the queue. */
  QueueConsumer(ClusterUnderTest cluster, String name, long seed) throws IOException {
    this.nodes =
        cluster.endpoints().stream()
            .map(endpoint -> new RootClient(List.of(endpoint), cluster.credentials()))
            .toList();
    this.random = new Random(seed);
    this.url = call("CreateQueue", Map.of("QueueName", name)).path("QueueUrl").asText();
  }

  String arn() throws IOException {
    var request = Map.of("QueueUrl", url, "AttributeNames", List.of("QueueArn"));
    return call("GetQueueAttributes", request).at("/Attributes/QueueArn").asText();
  }

  Inbox inbox() {
    return inbox;
  }

  /** Consumes until it is closed. */
  void run() {
    while (!closed) {
      try {
        consume();
      } catch (IOException unavailable) {
        // The next call goes to any node.
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private void consume() throws IOException {
    var request =
        Map.of(
            "QueueUrl",
            url,
            "MaxNumberOfMessages",
            10,
            "WaitTimeSeconds",
            1,
            "VisibilityTimeout",
            VISIBILITY_SECONDS);
    var done = new ArrayList<Map<String, String>>();
    for (var message : call("ReceiveMessage", request).path("Messages")) {
      if (random.nextInt(FORGETS_ONE_IN) > 0) {
        inbox.accept(message.path("Body").asText());
        var handle = message.path("ReceiptHandle").asText();
        done.add(Map.of("Id", "m" + done.size(), "ReceiptHandle", handle));
      }
    }
    if (!done.isEmpty()) {
      call("DeleteMessageBatch", Map.of("QueueUrl", url, "Entries", done));
    }
  }

  private JsonNode call(String operation, Map<String, ?> request) throws IOException {
    var node = nodes.get(random.nextInt(nodes.size()));
    var answer = node.sqs(operation, JSON.writeValueAsString(request));
    if (answer.failed()) {
      throw new IOException(operation + ": " + answer.body());
    }
    return JSON.readTree(answer.body());
  }

  @Override
  public void close() {
    closed = true;
  }
}
