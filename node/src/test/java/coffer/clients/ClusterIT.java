package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.Folders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Three nodes in one zone: as one to their clients, through the loss of any of them. */
@Alone
@Timeout(300)
@ExtendWith(ZoneOfThree.class)
final class ClusterIT {
  private static final int[] SIZES = {0, 900, 40_000, 1_500_000, 9_000_000};
  private static StartedCluster cluster;
  private static List<S3Client> clients;

  @BeforeAll
  static void connect(StartedCluster shared) {
    cluster = shared;
    clients = List.of(cluster.s3(1, 1), cluster.s3(1, 2), cluster.s3(1, 3));
  }

  @AfterAll
  static void disconnect() {
    clients.forEach(S3Client::close);
  }

  private static S3Client client(int turn) {
    return clients.get(Math.floorMod(turn, clients.size()));
  }

  private static byte[] get(S3Client client, String bucket, String key) {
    return client.getObjectAsBytes(b -> b.bucket(bucket).key(key)).asByteArray();
  }

  private static List<String> keys(S3Client client, String bucket) {
    return client.listObjectsV2(b -> b.bucket(bucket)).contents().stream()
        .map(S3Object::key)
        .sorted()
        .toList();
  }

  @Test
  void everyNodeServesEveryBucket() {
    var directory = DirectoryBuckets.create(client(0), "any-node");
    client(1).createBucket(b -> b.bucket("any-node-general"));
    for (var bucket : List.of(directory, "any-node-general")) {
      for (int turn = 0; turn < SIZES.length; turn++) {
        var key = "of-" + SIZES[turn];
        var bytes = Bytes.of(7, SIZES[turn]);
        client(turn).putObject(b -> b.bucket(bucket).key(key), RequestBody.fromBytes(bytes));
        for (int reader = 0; reader < 3; reader++) {
          assertArrayEquals(bytes, get(client(reader), bucket, key));
          assertTrue(keys(client(reader), bucket).contains(key));
        }
      }
      client(2).deleteObject(b -> b.bucket(bucket).key("of-0"));
      for (int reader = 0; reader < 3; reader++) {
        assertEquals(SIZES.length - 1, keys(client(reader), bucket).size());
      }
    }
  }

  @Test
  void concurrentConditionalPutsHaveOneWinner() throws Exception {
    var bucket = DirectoryBuckets.create(client(0), "one-wins");
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var attempts = new ArrayList<Callable<Integer>>();
      for (int attempt = 0; attempt < 12; attempt++) {
        var client = client(attempt);
        var body = RequestBody.fromString("of " + attempt);
        attempts.add(
            () -> {
              try {
                client.putObject(b -> b.bucket(bucket).key("once").ifNoneMatch("*"), body);
                return 200;
              } catch (S3Exception refused) {
                return refused.statusCode();
              }
            });
      }
      var won = 0;
      for (var answer : threads.invokeAll(attempts)) {
        assertTrue(List.of(200, 409, 412).contains(answer.get()), "" + answer.get());
        won += answer.get() == 200 ? 1 : 0;
      }
      assertEquals(1, won);
    }
  }

  @Test
  void disabledKeyIsDisabledOnAllNodes() throws Exception {
    var bucket = DirectoryBuckets.name("disabled-key");
    DirectoryBuckets.create(client(0), "disabled-key");
    try (var kms = cluster.kms(1, 2)) {
      var arn = kms.createKey(b -> b.description("of the cluster")).keyMetadata().arn();
      DirectoryBuckets.encryptWithKms(client(2), bucket, arn);
      for (int turn = 0; turn < 3; turn++) {
        var key = "k" + turn;
        client(turn)
            .putObject(b -> b.bucket(bucket).key(key), RequestBody.fromBytes(Bytes.of(7, 500)));
      }
      kms.disableKey(b -> b.keyId(arn));
      long deadline = System.nanoTime() + Duration.ofSeconds(5).toNanos();
      for (int turn = 0; turn < 3; turn++) {
        var client = client(turn);
        while (readable(client, bucket)) {
          assertTrue(System.nanoTime() < deadline, "a disabled key worked for five seconds");
        }
      }
      kms.enableKey(b -> b.keyId(arn));
      assertEquals(500, get(client(1), bucket, "k0").length);
    }
  }

  @Test
  void userOfOneNodeSignsAtAll() throws Exception {
    iam("CreateUser&UserName=ann");
    iam("AttachUserPolicy&UserName=ann&PolicyArn=arn:aws:iam::aws:policy/ReadOnlyAccess");
    var key = iam("CreateAccessKey&UserName=ann");
    var id = RawClient.element(key, "AccessKeyId");
    var secret = RawClient.element(key, "SecretAccessKey");
    for (int node = 3; node > 0; node--) {
      awaitAnswer(node, id, secret, 200);
    }
    iam("DeleteAccessKey&UserName=ann&AccessKeyId=" + id);
    for (int node = 3; node > 0; node--) {
      awaitAnswer(node, id, secret, 403);
    }
  }

  private static String iam(String action) throws Exception {
    var body = ("Version=2010-05-08&Action=" + action).getBytes(StandardCharsets.UTF_8);
    var answer =
        new RawClient(cluster.url(1, 1))
            .signed(
                StartedServer.ACCESS_KEY,
                StartedServer.SECRET,
                "iam",
                "POST",
                "/",
                Map.of("Content-Type", "application/x-www-form-urlencoded"),
                body);
    assertEquals(200, answer.statusCode(), answer.body());
    return answer.body();
  }

  /** Lists buckets at a node until it answers so, for five seconds at most. */
  private static void awaitAnswer(int node, String id, String secret, int status) throws Exception {
    var client = new RawClient(cluster.url(1, node));
    long deadline = System.nanoTime() + Duration.ofSeconds(5).toNanos();
    while (client.signed(id, secret, "s3", "GET", "/", Map.of(), new byte[0]).statusCode()
        != status) {
      assertTrue(System.nanoTime() < deadline, "node " + node + " does not know after 5 s");
    }
  }

  /** Only what was counted at least once is listed, so that everything is used here first. */
  @Test
  void alertsAndDashboardUseExistingMetrics() throws Exception {
    var folder = Path.of(System.getProperty("coffer.checkout"), "deploy/monitoring");
    var files = Files.readString(folder.resolve("alerts.yaml"));
    files += Files.readString(folder.resolve("dashboard.json"));
    client(0).listBuckets();
    try (var kms = cluster.kms(1, 1)) {
      kms.listKeys();
    }
    try (var metrics = cluster.url(1, 1).resolve("/-/metrics").toURL().openStream()) {
      var existing = new String(metrics.readAllBytes(), StandardCharsets.UTF_8);
      var missing =
          Pattern.compile("\\bcoffer_\\w+")
              .matcher(files)
              .results()
              .map(name -> name.group().replaceAll("_(bucket|sum|count)$", ""))
              .filter(name -> !existing.contains("\n# TYPE " + name + " "))
              .collect(Collectors.toSet());
      assertEquals(Set.of(), missing);
    }
  }

  /** What each node did is found through any of them. */
  @Test
  void auditLogsOfAllNodesAreSearched() throws Exception {
    var made = List.of("audited-by-1", "audited-by-2", "audited-by-3");
    for (int turn = 0; turn < 3; turn++) {
      var name = made.get(turn);
      client(turn).createBucket(b -> b.bucket(name));
    }
    var found = lookUp("CreateBucket");
    assertTrue(found.containsAll(made), found.toString());
  }

  /** The names in the events of this kind, as the AWS CLI gets them. */
  private static List<String> lookUp(String event) throws Exception {
    var attribute = "AttributeKey=EventName,AttributeValue=" + event;
    var names = "Events[].Resources[].ResourceName";
    var builder =
        new ProcessBuilder(new ArrayList<>(List.of("aws", "cloudtrail", "lookup-events")))
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.command().addAll(List.of("--lookup-attributes", attribute));
    builder.command().addAll(List.of("--query", names, "--output", "text"));
    builder.environment().putAll(PythonScript.clientOf(cluster.url(1, 3)));
    var process = builder.start();
    var answer = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor());
    return List.of(answer.split("\\s+"));
  }

  private static boolean readable(S3Client client, String bucket) {
    try {
      return get(client, bucket, "k0").length == 500;
    } catch (S3Exception refused) {
      return false;
    }
  }

  @Test
  void leaderFailureIsInvisibleToClients() throws Exception {
    var bucket = DirectoryBuckets.create(client(0), "killed-leader");
    var leader = cluster.leader(1);
    var others = List.of(1, 2, 3).stream().filter(node -> node != leader).toList();
    var acknowledged = new ConcurrentSkipListSet<String>();
    var running = new AtomicBoolean(true);
    var longest = new AtomicLong();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor();
        var one = cluster.s3(1, others.get(0));
        var two = cluster.s3(1, others.get(1))) {
      var writers = new ArrayList<Future<?>>();
      for (int writer = 0; writer < 4; writer++) {
        var name = "w" + writer + "-";
        var client = writer % 2 == 0 ? one : two;
        var size = writer < 2 ? 700 : 80_000;
        writers.add(
            threads.submit(
                () -> {
                  for (int count = 0; running.get(); count++) {
                    var key = name + count;
                    long began = System.nanoTime();
                    client.putObject(
                        b -> b.bucket(bucket).key(key), RequestBody.fromBytes(Bytes.of(7, size)));
                    longest.accumulateAndGet(System.nanoTime() - began, Math::max);
                    acknowledged.add(key);
                  }
                }));
      }
      try {
        awaitMoreWrites(writers, acknowledged);
        cluster.kill(1, leader);
        awaitMoreWrites(writers, acknowledged);
      } finally {
        running.set(false);
      }
      for (var writer : writers) {
        try {
          writer.get();
        } catch (ExecutionException failed) {
          throw new IllegalStateException(cluster.logs(), failed);
        }
      }
      System.out.println(
          "leader killed: longest PUT "
              + Duration.ofNanos(longest.get()).toMillis()
              + " ms of "
              + acknowledged.size());
      assertEquals(List.copyOf(acknowledged), allKeys(one, bucket));
    }
    cluster.up();
    cluster.awaitHealthy(1, 1);
    assertEquals(List.copyOf(acknowledged), allKeys(client(leader - 1), bucket));
    for (var key : acknowledged) {
      if (key.startsWith("w2")) {
        assertEquals(80_000, get(client(leader - 1), bucket, key).length);
      }
    }
  }

  /** Waits until each writer has stored 20 further objects, or has failed. */
  private static void awaitMoreWrites(List<Future<?>> writers, Set<String> acknowledged) {
    var before = Set.copyOf(acknowledged);
    for (int number = 0; number < writers.size(); number++) {
      var writer = writers.get(number);
      var name = "w" + number + "-";
      HealthPages.await(
          () ->
              acknowledged.stream().filter(k -> k.startsWith(name) && !before.contains(k)).count(),
          written -> written >= 20 || writer.isDone());
    }
  }

  private static List<String> allKeys(S3Client client, String bucket) {
    return client.listObjectsV2Paginator(b -> b.bucket(bucket)).contents().stream()
        .map(S3Object::key)
        .sorted()
        .toList();
  }

  @Test
  @EnabledIfSystemProperty(named = "coffer.long", matches = "true")
  void wipedNodeIsRestored() throws Exception {
    var bucket = DirectoryBuckets.create(client(0), "wiped-node");
    for (int turn = 0; turn < 12; turn++) {
      var key = "o" + turn;
      var bytes = Bytes.of(7, SIZES[turn % SIZES.length]);
      client(turn).putObject(b -> b.bucket(bucket).key(key), RequestBody.fromBytes(bytes));
    }
    cluster.kill(1, 3);
    Folders.delete(cluster.data(1, 3));
    cluster.up();
    var status = cluster.awaitHealthy(1, 3);
    assertEquals(3, status.nodes().size());
    assertTrue(status.nodes().stream().anyMatch(node -> node.healedRuns() > 0), status.toString());
    cluster.kill(1, 1);
    try {
      for (int turn = 0; turn < 12; turn++) {
        var bytes = Bytes.of(7, SIZES[turn % SIZES.length]);
        assertArrayEquals(bytes, get(client(2), bucket, "o" + turn));
      }
    } finally {
      cluster.up();
      cluster.awaitHealthy(1, 1);
    }
  }
}
