package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.DataFolder;
import coffer.node.console.LostZoneSteps;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkPlugin;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.kms.model.KmsException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.CreateBucketRequest;
import software.amazon.awssdk.services.s3.model.DataRedundancy;

/** Three zones: one region to clients, each able to do without the others. */
@StartsCluster
@Timeout(300)
final class ZonesIT {
  private static StartedCluster cluster;
  private static List<S3Client> clients;

  @BeforeAll
  static void start() throws Exception {
    cluster = StartedCluster.start(3, 1);
    clients = IntStream.rangeClosed(1, 3).mapToObj(zone -> cluster.s3(zone, 1)).toList();
    cluster.awaitHealthy(1, 1);
  }

  @AfterAll
  static void stop() throws Exception {
    clients.forEach(S3Client::close);
    cluster.close();
  }

  private static String create(S3Client client, String base, int zone) {
    var name = base + "--zone" + zone + "-az1--x-s3";
    client.createBucket(
        CreateBucketRequest.builder()
            .bucket(name)
            .createBucketConfiguration(
                configuration ->
                    configuration
                        .location(l -> l.type("AvailabilityZone").name("zone" + zone + "-az1"))
                        .bucket(
                            b ->
                                b.type("Directory")
                                    .dataRedundancy(DataRedundancy.SINGLE_AVAILABILITY_ZONE)))
            .build());
    return name;
  }

  private static void put(S3Client client, String bucket, String key, byte[] bytes) {
    client.putObject(b -> b.bucket(bucket).key(key), RequestBody.fromBytes(bytes));
  }

  private static byte[] get(S3Client client, String bucket, String key) {
    return client.getObjectAsBytes(b -> b.bucket(bucket).key(key)).asByteArray();
  }

  /** A backup has the directory buckets of all zones, read through any node. */
  @Test
  void backupOfAllZonesFitsOneNode(@TempDir Path folder) throws Exception {
    var large = Bytes.of(5, 2_500_000);
    var buckets = new ArrayList<String>();
    for (int zone = 1; zone <= 3; zone++) {
      buckets.add(create(clients.getFirst(), "saved", zone));
      put(clients.getFirst(), buckets.getLast(), "large", large);
    }
    clients.getFirst().createBucket(bucket -> bucket.bucket("saved"));
    put(clients.getFirst(), "saved", "large", large);
    var place = folder.resolve("backups").toString();
    var key = folder.resolve("key").toString();
    Coffer.run("root-key", "export", key, "--data=" + cluster.data(3, 1));
    // The export on one node counts on the others.
    var made =
        Coffer.launch(
            Map.of("COFFER_ROOT_KEY_SAVED", "false"),
            "backup",
            "--to=" + place,
            "--data=" + cluster.data(2, 1));
    assertTrue(made.endsWith("exit 0"), made);
    var data = folder.resolve("data");
    var restored =
        Coffer.run("restore", "--from", place, "--data", data.toString(), "--root-key", key);
    assertTrue(restored.endsWith("exit 0"), restored);
    try (var server = StartedServer.embeddedIn(data);
        var client = server.s3()) {
      assertArrayEquals(large, get(client, "saved", "large"));
      for (var bucket : buckets) {
        assertArrayEquals(large, get(client, bucket, "large"));
      }
    }
  }

  /** The node that is asked has the rows of neither bucket. */
  @Test
  void directoryBucketIsRestoredIntoAnotherZone(@TempDir Path folder) throws Exception {
    var large = Bytes.of(6, 700_000);
    var saved = create(clients.getFirst(), "moved", 1);
    var copy = "copy--zone3-az1--x-s3";
    put(clients.getFirst(), saved, "dir/large", large);
    var place = folder.toString();
    var data = cluster.data(2, 1).toString();
    var made = Coffer.run("backup", "--to", place, "--data", data);
    assertTrue(made.endsWith("exit 0"), made);
    var restored =
        Coffer.run("restore", "--from", place, "--data", data, "--bucket", saved, "--as", copy);
    assertTrue(restored.endsWith("exit 0"), restored);
    clients.forEach(client -> assertArrayEquals(large, get(client, copy, "dir/large")));
  }

  /** The records are in the index, and together longer than a call between nodes may be. */
  @Test
  void longLogIsReadThroughEveryZoneAlsoWhileItIsDeleted() throws Exception {
    int size = 16_000;
    var log = Bytes.of(7, 600 * size);
    var bucket = create(clients.getFirst(), "logs", 1);
    for (int at = 0; at < log.length; at += size) {
      long offset = at;
      clients
          .getFirst()
          .putObject(
              b -> b.bucket(bucket).key("log").writeOffsetBytes(offset),
              RequestBody.fromBytes(Arrays.copyOfRange(log, at, at + size)));
    }

    for (var client : clients) {
      var range =
          client.getObjectAsBytes(b -> b.bucket(bucket).key("log").range("bytes=3000000-3099999"));
      assertArrayEquals(Arrays.copyOfRange(log, 3_000_000, 3_100_000), range.asByteArray());
      var part = client.getObjectAsBytes(b -> b.bucket(bucket).key("log").partNumber(2));
      assertArrayEquals(Arrays.copyOfRange(log, size, 2 * size), part.asByteArray());
      assertEquals(600, part.response().partsCount());
    }

    var downloads =
        clients.stream().map(client -> client.getObject(b -> b.bucket(bucket).key("log"))).toList();
    clients.getFirst().deleteObject(b -> b.bucket(bucket).key("log"));
    for (var download : downloads) {
      try (download) {
        assertArrayEquals(log, download.readAllBytes());
      }
    }
  }

  @Test
  void quotasHoldAcrossZones() throws Exception {
    var steps = new QuotaSteps(cluster.url(1, 1));
    clients.getFirst().createBucket(bucket -> bucket.bucket("limited"));
    steps.fillExactly(clients, "limited");
    steps.fillExactly(clients, create(clients.getFirst(), "limited", 3));
    steps.shareAccountQuota((tenant, zone) -> create(tenant, "tenant", zone));
  }

  @Test
  void bucketsAreAccessibleFromAllZones() {
    var small = Bytes.of(3, 3_000);
    var large = Bytes.of(4, 2_500_000);
    for (int zone = 1; zone <= 3; zone++) {
      // Made from the zone before it, written from the one behind it.
      var bucket = create(clients.get((zone + 1) % 3), "everywhere", zone);
      put(clients.get(zone % 3), bucket, "small", small);
      put(clients.get(zone % 3), bucket, "large", large);
      for (var client : clients) {
        assertArrayEquals(small, get(client, bucket, "small"));
        assertArrayEquals(large, get(client, bucket, "large"));
      }
    }
    for (int at = 1; at <= 3; at++) {
      try (var plain = cluster.withoutSessions(at, 1)) {
        var names =
            plain.listDirectoryBuckets(b -> {}).buckets().stream().map(Bucket::name).toList();
        for (int zone = 1; zone <= 3; zone++) {
          assertTrue(names.contains("everywhere--zone" + zone + "-az1--x-s3"), names.toString());
        }
      }
    }
  }

  @Test
  @Timeout(480)
  // Last, since the other nodes take a zone for empty until some seconds after its first bucket.
  @Order(Integer.MAX_VALUE)
  void zoneFailureDoesNotAffectOtherZones() throws Exception {
    var first = create(clients.get(0), "left", 1);
    var second = create(clients.get(1), "lost", 2);
    clients.get(0).createBucket(b -> b.bucket("region-wide"));
    put(clients.get(0), first, "k", Bytes.of(5, 50_000));
    put(clients.get(1), second, "k", Bytes.of(6, 50_000));
    put(clients.get(1), "region-wide", "before", Bytes.of(7, 3_000_000));
    HealthPages.await(
        () -> Stream.of(1, 3).anyMatch(zone -> AuditSearch.isCopied(cluster.data(zone, 1), second)),
        copied -> copied);
    cluster.kill(2, 1);
    assertArrayEquals(Bytes.of(5, 50_000), get(clients.get(0), first, "k"));
    put(clients.get(2), first, "k2", Bytes.of(8, 500_000));
    assertArrayEquals(Bytes.of(7, 3_000_000), get(clients.get(2), "region-wide", "before"));
    put(clients.get(0), "region-wide", "without", Bytes.of(9, 3_000_000));
    try (var kms = cluster.kms(3, 1)) {
      assertTrue(kms.createKey(b -> {}).keyMetadata().enabled());
    }
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      // Its answer takes ten seconds.
      var lost = threads.submit(() -> get(clients.get(0), second, "k"));
      LostZoneSteps.use(cluster.url(1, 1), "zone2-az1", second, List.of("region-wide", first));
      var refused = assertThrows(ExecutionException.class, lost::get);
      assertInstanceOf(SdkException.class, refused.getCause());
      assertNoAnswerLooksComplete(second);
    } finally {
      cluster.up();
    }
    cluster.awaitHealthy(1, 1);
    assertArrayEquals(Bytes.of(6, 50_000), get(clients.get(0), second, "k"));
    assertArrayEquals(Bytes.of(9, 3_000_000), get(clients.get(1), "region-wide", "without"));
  }

  /** Runs the table of all routes and commands while the second zone is down. */
  private static void assertNoAnswerLooksComplete(String lostBucket) throws Exception {
    var variables =
        Map.of(
            "SILENT_ZONE", "zone2-az1",
            "SILENT_NODE", DataFolder.openUnlocked(cluster.data(2, 1)).nodeId().substring(0, 8),
            "SILENT_LOST", lostBucket,
            "SILENT_DATA", cluster.data(1, 1).toString(),
            "SILENT_CLUSTER", cluster.data(1, 1).getParent().getParent().toString());
    var script = new PythonScript("test_silence.py", variables, List.of());
    var output = script.run(cluster.url(1, 1), List.of(), cluster::logs);
    assertTrue(output.contains("Ran "), output);
  }

  /**
   * A new key is on a node's disk soon after the answer, not with it. The second table that is
   * written from now on begins when the first is complete.
   */
  private static void awaitFlushedKeys(int zone) throws Exception {
    var rows = cluster.data(zone, 1).resolve("index/region");
    long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
    try (var kms = cluster.kms(zone, 1)) {
      for (int table = 1; table <= 2; table++) {
        var before = tables(rows);
        kms.createKey(b -> {});
        while (before.containsAll(tables(rows))) {
          assertTrue(System.nanoTime() < deadline, "keys are not flushed");
          LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
      }
    }
  }

  private static Set<String> tables(Path rows) {
    var names = rows.toFile().list((folder, name) -> name.endsWith(".sst"));
    return Set.of(Objects.requireNonNull(names));
  }

  @Test
  void isolatedZoneServesItsBucketsAfterRestart() throws Exception {
    var name = create(clients.get(1), "alone", 2);
    try (var kms = cluster.kms(2, 1)) {
      var arn = kms.createKey(b -> {}).keyMetadata().arn();
      clients.get(1).putBucketEncryption(DirectoryBuckets.kmsDefault(name, arn));
    }
    put(clients.get(1), name, "before", Bytes.of(5, 2_000_000));
    awaitFlushedKeys(2);
    cluster.signal(1, 1, "STOP");
    cluster.signal(3, 1, "STOP");
    try {
      cluster.killAndStartAlone(2, 1);
      // A client of its own, which has no session yet.
      try (var client = cluster.s3(2, 1)) {
        assertArrayEquals(Bytes.of(5, 2_000_000), get(client, name, "before"));
        put(client, name, "small", Bytes.of(6, 1_000));
        put(client, name, "large", Bytes.of(7, 3_000_000));
        assertArrayEquals(Bytes.of(6, 1_000), get(client, name, "small"));
        assertArrayEquals(Bytes.of(7, 3_000_000), get(client, name, "large"));
        assertEquals(3, client.listObjectsV2(b -> b.bucket(name)).keyCount());
      }
      try (var kms = cluster.kms(2, 1)) {
        SdkPlugin once =
            client ->
                client.overrideConfiguration(o -> o.retryStrategy(AwsRetryStrategy.doNotRetry()));
        var refusal =
            assertThrows(
                KmsException.class,
                () -> kms.listKeys(b -> b.overrideConfiguration(o -> o.addPlugin(once))));
        assertTrue(
            String.valueOf(refusal.getMessage()).contains("cannot confirm"), refusal::toString);
      }
    } finally {
      cluster.signal(1, 1, "CONT");
      cluster.signal(3, 1, "CONT");
    }
    cluster.awaitHealthy(2, 1);
    assertArrayEquals(Bytes.of(6, 1_000), get(clients.get(0), name, "small"));
    try (var kms = cluster.kms(2, 1)) {
      assertTrue(kms.createKey(b -> {}).keyMetadata().enabled());
    }
  }

  @Test
  void configurationIsEffectiveInAllZonesOnReturn() {
    clients.get(0).createBucket(b -> b.bucket("configured"));
    put(clients.get(1), "configured", "k", Bytes.of(1, 10));
    try (var kms = cluster.kms(1, 1)) {
      for (int turn = 0; turn < 3; turn++) {
        var arn = kms.createKey(b -> {}).keyMetadata().arn();
        var writer = clients.get(turn);
        writer.putBucketEncryption(DirectoryBuckets.kmsDefault("configured", arn));
        for (var client : clients) {
          put(client, "configured", "k", Bytes.of(1, 10));
          assertEquals(arn, client.headObject(b -> b.bucket("configured").key("k")).ssekmsKeyId());
        }
      }
    }
  }
}
