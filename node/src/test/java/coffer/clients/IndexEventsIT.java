package coffer.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import coffer.node.client.S3Access;
import coffer.node.client.SignedClient;
import coffer.node.cluster.status.ClusterStatus;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.Event;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;
import software.amazon.awssdk.services.s3.model.ReplicationRule;
import software.amazon.awssdk.services.s3.model.ReplicationStatus;
import software.amazon.awssdk.services.s3.model.Tag;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/**
 * A webhook, a queue, a listener and a second site get the events of a bucket on the index nodes
 * and of an earlier one: first from a sender without the rows, and then from one that has them.
 */
@StartsCluster
@EnabledIfSystemProperty(named = "coffer.long", matches = "true")
final class IndexEventsIT {
  private static final String LATER = "later";
  private static final List<String> BUCKETS = List.of(IndexCluster.EARLIER_BUCKET, LATER);
  private static final Tag TAG = Tag.builder().key("k").value("v").build();
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpServer webhook =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final BlockingQueue<String> posted = new LinkedBlockingQueue<>();

  IndexEventsIT() throws IOException {
    webhook.createContext("/", this::take);
    webhook.start();
  }

  private void take(HttpExchange exchange) throws IOException {
    try (exchange) {
      posted.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      exchange.sendResponseHeaders(204, -1);
    }
  }

  @AfterEach
  void stop() {
    webhook.stop(0);
  }

  @Test
  @Timeout(460)
  void allTargetsGetTheEventsOfBothGroups(@TempDir Path folder) throws Exception {
    try (var cluster = IndexCluster.start(folder);
        var site = StartedServer.embedded()) {
      var storage = cluster.storageNode();
      var holders = cluster.indexNodes();
      subscribe(storage, site);
      makeSender(cluster, storage);
      requireDelivery(storage, site, "without");
      requireDelivery(holders.getFirst(), site, "through-a-holder");

      storage.stop();
      var ids = holders.stream().map(IndexCluster::id).toList();
      JoinedNodes.await(holders.getFirst(), status -> ids.contains(sender(status)));
      requireDelivery(holders.getFirst(), site, "with");
    }
  }

  private static String sender(ClusterStatus status) {
    return status.groups().stream()
        .filter(group -> group.name().equals("region"))
        .findFirst()
        .orElseThrow()
        .leader();
  }

  /** Restarts each other leader of the region. The node must be one of its voters. */
  private static void makeSender(IndexCluster cluster, StartedServer wanted) throws Exception {
    while (true) {
      var id = sender(cluster.awaitHealth());
      if (id.equals(IndexCluster.id(wanted))) {
        return;
      }
      for (var node : cluster.all()) {
        if (id.equals(IndexCluster.id(node))) {
          node.restart();
        }
      }
    }
  }

  private void subscribe(StartedServer node, StartedServer site) throws Exception {
    addTargets(node, site);
    try (var s3 = node.s3();
        var other = site.s3();
        var sqs = sqs(node)) {
      var url = sqs.createQueue(b -> b.queueName("events")).queueUrl();
      var queue =
          sqs.getQueueAttributes(b -> b.queueUrl(url).attributeNames(QueueAttributeName.QUEUE_ARN))
              .attributes()
              .get(QueueAttributeName.QUEUE_ARN);
      var rules =
          List.of(
              rule(queue, Event.S3_OBJECT_CREATED),
              rule("arn:coffer:webhook:::hook", Event.S3_OBJECT_TAGGING_PUT));
      s3.createBucket(b -> b.bucket(LATER));
      for (var bucket : BUCKETS) {
        other.createBucket(b -> b.bucket(bucket));
        keepVersions(other, bucket);
        keepVersions(s3, bucket);
        replicate(s3, bucket);
        s3.putBucketNotificationConfiguration(
            b -> b.bucket(bucket).notificationConfiguration(all -> all.queueConfigurations(rules)));
      }
    }
  }

  private void addTargets(StartedServer node, StartedServer site) {
    var hook = "http://127.0.0.1:" + webhook.getAddress().getPort();
    var other = new HashMap<>(Map.of("Kind", "site", "Name", "other"));
    other.put("Endpoint", site.endpoint().toString());
    other.put("AccessKeyId", StartedServer.ACCESS_KEY);
    other.put("Secret", StartedServer.SECRET);
    try (var client = SignedClient.of(S3Access.of(PythonScript.clientOf(node.endpoint())))) {
      client.query(
          "iam", "CreateTarget", Map.of("Kind", "webhook", "Name", "hook", "Endpoint", hook));
      client.query("iam", "CreateTarget", other);
    }
  }

  private static QueueConfiguration rule(String arn, Event event) {
    return QueueConfiguration.builder().queueArn(arn).events(event).build();
  }

  private static void keepVersions(S3Client s3, String bucket) {
    s3.putBucketVersioning(
        b ->
            b.bucket(bucket)
                .versioningConfiguration(c -> c.status(BucketVersioningStatus.ENABLED)));
  }

  private static void replicate(S3Client s3, String bucket) {
    var rule =
        ReplicationRule.builder()
            .status("Enabled")
            .priority(1)
            .filter(all -> all.prefix(""))
            .deleteMarkerReplication(markers -> markers.status("Enabled"))
            .destination(to -> to.bucket("arn:aws:s3:::" + bucket))
            .build();
    s3.putBucketReplication(
        b ->
            b.bucket(bucket)
                .replicationConfiguration(c -> c.role("arn:coffer:site:::other").rules(rule)));
  }

  private void requireDelivery(StartedServer node, StartedServer site, String key)
      throws Exception {
    var written = Set.copyOf(BUCKETS.stream().map(bucket -> bucket + "/" + key).toList());
    try (var s3 = node.s3();
        var other = site.s3();
        var listening = listen(node)) {
      var lines = listening.iterator();
      assertEquals("{\"Records\":null}", lines.next());
      for (var bucket : BUCKETS) {
        s3.putObject(b -> b.bucket(bucket).key(key), RequestBody.fromString(key));
        s3.putObjectTagging(b -> b.bucket(bucket).key(key).tagging(all -> all.tagSet(TAG)));
      }
      var heard = lines.next();
      while (object(heard).equals("/")) {
        heard = lines.next();
      }
      assertEquals(LATER + "/" + key, object(heard));
      requirePosted(written);
      requireQueued(node, written);
      for (var bucket : BUCKETS) {
        while (s3.headObject(b -> b.bucket(bucket).key(key)).replicationStatus()
            == ReplicationStatus.PENDING) {
          Thread.sleep(100);
        }
        assertEquals(key, other.getObjectAsBytes(b -> b.bucket(bucket).key(key)).asUtf8String());
      }
    }
  }

  private void requirePosted(Set<String> written) throws Exception {
    var missing = new HashSet<>(written);
    while (!missing.isEmpty()) {
      var message = posted.poll(30, TimeUnit.SECONDS);
      assertNotNull(message, "the webhook lacks " + missing);
      missing.remove(object(message));
    }
  }

  private static void requireQueued(StartedServer node, Set<String> written) throws IOException {
    var missing = new HashSet<>(written);
    try (var sqs = sqs(node)) {
      var url = sqs.getQueueUrl(b -> b.queueName("events")).queueUrl();
      while (!missing.isEmpty()) {
        var messages = sqs.receiveMessage(b -> b.queueUrl(url).waitTimeSeconds(20)).messages();
        assertEquals(1, messages.size(), "the queue lacks " + missing);
        missing.remove(object(messages.getFirst().body()));
        sqs.deleteMessage(b -> b.queueUrl(url).receiptHandle(messages.getFirst().receiptHandle()));
      }
    }
  }

  /** The bucket and the key of a message's event, or only the slash between them. */
  private static String object(String message) throws IOException {
    var s3 = JSON.readTree(message).at("/Records/0/s3");
    return s3.at("/bucket/name").asText() + "/" + s3.at("/object/key").asText();
  }

  private static Stream<String> listen(StartedServer node) throws Exception {
    var target = "/" + LATER + "?events=s3%3AObjectCreated%3A%2A&ping=1&prefix=&suffix=";
    var request = HttpRequest.newBuilder(node.endpoint().resolve(target));
    new RawClient(node.endpoint())
        .unsignedPayload("GET", target).entrySet().stream()
            .filter(header -> !header.getKey().equalsIgnoreCase("host"))
            .forEach(header -> request.header(header.getKey(), header.getValue()));
    return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofLines()).body();
  }

  private static SqsClient sqs(StartedServer node) {
    return SqsClient.builder()
        .endpointOverride(node.endpoint())
        .region(Region.of(StartedServer.REGION))
        .credentialsProvider(StartedServer.credentials())
        .build();
  }
}
