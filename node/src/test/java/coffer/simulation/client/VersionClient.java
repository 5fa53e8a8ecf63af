package coffer.simulation.client;

import static coffer.simulation.client.Requests.AVAILABLE_WITHIN;

import coffer.simulation.client.Versions.Event;
import coffer.simulation.client.Versions.Version;
import coffer.simulation.cluster.SimulatedCluster;
import coffer.simulation.cluster.SimulatedNode;
import coffer.simulation.cluster.Time;
import coffer.simulation.cluster.Violation;
import coffer.simulation.limit.Limit;
import coffer.simulation.scheduler.Scheduler;
import coffer.simulation.scheduler.SimulatedProcess;
import coffer.simulation.standin.ClientPort;
import coffer.store.Failure;
import coffer.store.bucket.Bucket;
import coffer.store.event.Queue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Writes and deletes versions in a bucket with a quota, and consumes the bucket's events. */
final class VersionClient {
  static final String BUCKET = "versions";

  private static final String QUEUE = "events";
  private static final String SMALL_QUEUE =
      "&Attribute.2.Name=CofferMaximumBacklogSize&Attribute.2.Value=%d"
          + "&Attribute.3.Name=CofferWhenFull&Attribute.3.Value=refuse";
  private static final int KEYS = 3;
  private static final int MESSAGES_PER_CALL = 10;
  private static final int HIDDEN_SECONDS = 3;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final SimulatedCluster cluster;
  private final Requests requests;
  private final RandomGenerator random;
  private final Bucket bucket;
  private final Versions versions;

  /** Whether events are consumed only when the health is checked. */
  private final boolean fillsQueue;

  private int numbers;

  /** Configures the bucket, which must exist. Blocks. */
  VersionClient(SimulatedCluster cluster, Requests requests, RandomGenerator random) {
    this.cluster = cluster;
    this.requests = requests;
    this.random = random;
    long quotaBytes = 200_000L << random.nextInt(4);
    versions = new Versions(quotaBytes);
    var backlogBytes =
        Optional.ofNullable(cluster.setup().shrinking().limits().get(Limit.EVENT_BYTES));
    fillsQueue = backlogBytes.isPresent();
    prepare(
        SignedCall.form(
            "sqs",
            "Action=CreateQueue&Version=2012-11-05&QueueName="
                + QUEUE
                + "&Attribute.1.Name=MessageRetentionPeriod&Attribute.1.Value=1209600"
                + backlogBytes.map(SMALL_QUEUE::formatted).orElse("")));
    configure("versioning", "Versioning", "<Status>Enabled</Status>");
    configure("quota", "Quota", "<Bytes>" + quotaBytes + "</Bytes>");
    configure(
        "notification",
        "Notification",
        """
        <QueueConfiguration><Queue>%s</Queue>
        <Event>s3:ObjectCreated:*</Event><Event>s3:ObjectRemoved:*</Event></QueueConfiguration>
        """
            .formatted(Queue.arn(Key.REGION, Key.ACCOUNT, QUEUE)));
    bucket = prepare(node -> Key.findBucket(node, BUCKET));
  }

  private void configure(String subresource, String name, String content) {
    var xml = "<" + name + "Configuration>" + content + "</" + name + "Configuration>";
    prepare(SignedCall.configure(BUCKET, subresource, xml));
  }

  private <T> T prepare(ClientPort.Request<T> request) {
    return Time.retry(
        "a bucket can be configured", AVAILABLE_WITHIN, () -> cluster.any().ask(request));
  }

  /** Begins a random request. */
  void sendAny(SimulatedNode through) {
    var key = new Key(bucket, "key" + random.nextInt(KEYS));
    var undeleted = versions.undeleted();
    int choice = random.nextInt(12);
    if (choice < 2 && !fillsQueue) {
      requests.send(through, "receive events", this::receive);
    } else if (choice == 2) {
      write(through, key, true, (node, _) -> mark(node, key));
    } else if (random.nextInt(24) < undeleted.size()) {
      delete(through, undeleted.get(random.nextInt(undeleted.size())));
    } else {
      write(through, key, false, (node, number) -> put(node, key, number, choice == 3));
    }
  }

  private interface Writer {
    Version write(SimulatedProcess node, int number);
  }

  private static Version mark(SimulatedProcess node, Key key) {
    return new Version(key.name(), key.delete(node).versionId().orElseThrow(), Register.ABSENT, 0);
  }

  private Version put(SimulatedProcess node, Key key, int number, boolean asPart) {
    var content = Content.random(number, random);
    var stored = asPart ? key.putAsPart(node, content) : key.put(node, content);
    return new Version(key.name(), stored.versionId().orElseThrow(), number, content.size());
  }

  private void write(SimulatedNode through, Key key, boolean marks, Writer writer) {
    int number = ++numbers;
    var scheduler = Scheduler.current();
    versions.begin(number, key.name(), marks, scheduler.nanos());
    requests
        .send(through, "write " + number + " to " + key, node -> writer.write(node, number))
        .whenComplete(
            (version, failure) -> {
              if (failure == null) {
                versions.acknowledged(number, version, scheduler.nanos());
                var excess = versions.excess();
                if (!excess.isEmpty()) {
                  scheduler.fail(new Violation("a quota is never exceeded", excess));
                }
              } else if (Requests.isRefusal(failure, Failure.QUOTA_EXCEEDED)) {
                versions.refused(number);
              }
            });
  }

  private void delete(SimulatedNode through, Version version) {
    versions.beginDeletion(version);
    requests
        .send(through, "delete " + version, node -> keyOf(version).delete(node).existed())
        .thenRun(() -> versions.deleted(version));
  }

  private Key keyOf(Version version) {
    return new Key(bucket, version.key(), Optional.of(version.id()));
  }

  /** Empties the queue if nobody consumes it otherwise. Fails as a request does. */
  void relieveQueue() {
    if (fillsQueue) {
      receiveAll(cluster.any());
    }
  }

  private void receiveAll(SimulatedNode through) {
    int received;
    do {
      received = through.ask(this::receive);
    } while (received > 0);
  }

  /** Takes some messages from the queue, and returns their number. */
  private int receive(SimulatedProcess node) throws IOException {
    var queue = Queue.id(Key.ACCOUNT, QUEUE);
    var messages = Key.stores(node).queues().messages();
    var received = messages.receive(queue, MESSAGES_PER_CALL, HIDDEN_SECONDS).messages();
    for (var message : received) {
      JSON.readTree(message.body()).path("Records").forEach(one -> versions.received(event(one)));
    }
    if (!received.isEmpty()) {
      messages.delete(queue, received.stream().map(one -> one.receipt().sequence()).toList());
    }
    return received.size();
  }

  private static Event event(JsonNode record) {
    var object = record.path("s3").path("object");
    return new Event(
        switch (record.path("eventName").asText()) {
          case "ObjectRemoved:Delete" -> Event.Type.DELETED;
          case "ObjectRemoved:DeleteMarkerCreated" -> Event.Type.MARKED;
          default -> Event.Type.CREATED;
        },
        object.path("key").asText(),
        object.path("versionId").asText(),
        object.path("size").asLong());
  }

  /** Compares versions, events and use with the history. Call it while no request is under way. */
  void requireExplained() {
    Time.require(
        "the events and the use of a bucket match its versions",
        AVAILABLE_WITHIN,
        () -> {
          var through = cluster.any();
          through.ask(node -> Key.abortUploads(node, bucket));
          var listed = through.ask(this::readAll);
          Violation.unlessEmpty(
              "the requests explain the versions", versions.contradictions(listed));
          receiveAll(through);
          var found = new ArrayList<>(versions.differencesOfEvents(listed));
          var use = through.ask(node -> Key.await(Key.stores(node).buckets().use(bucket)));
          found.addAll(Versions.differenceOfUse(listed, use));
          return found;
        });
  }

  private List<Version> readAll(SimulatedProcess node) {
    var listed = new ArrayList<Version>();
    for (var one : Key.listVersions(node, bucket)) {
      var key = new Key(bucket, one.key(), Optional.of(one.versionId()));
      int value = one.object().isPresent() ? key.read(node) : Register.ABSENT;
      long bytes = one.object().map(object -> object.size()).orElse(0L);
      listed.add(new Version(one.key(), one.versionId(), value, bytes));
    }
    return listed;
  }
}
