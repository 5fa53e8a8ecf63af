package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.LiveFolder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.InventoryFormat;
import software.amazon.awssdk.services.s3.model.InventoryFrequency;
import software.amazon.awssdk.services.s3.model.InventoryIncludedObjectVersions;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * What a node does by itself: lifecycle rules, by days that the configuration made short, and the
 * delivery of access logs and inventory reports.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
final class LifecycleIT {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int BIG = 3 << 20;

  @TempDir static Path folder;

  private final ShiftedClock clock = new ShiftedClock();
  private StartedServer server;
  private S3Client s3;

  @BeforeAll
  void start() throws Exception {
    var config =
        Files.writeString(
            folder.resolve("coffer.conf"),
            """
            lifecycle { day = 2s, interval = 200ms, garbage-interval = 200ms, garbage-grace = 500ms }
            """);
    server = StartedServer.embeddedWith(clock, "--config", config.toString());
    s3 = server.s3();
  }

  @AfterAll
  void stop() throws Exception {
    s3.close();
    server.close();
  }

  private String bucket(String name) {
    if (name.startsWith("general")) {
      s3.createBucket(b -> b.bucket(name));
      return name;
    }
    return DirectoryBuckets.create(s3, name);
  }

  private void put(String bucket, String key, int bytes) {
    s3.putObject(
        b -> b.bucket(bucket).key(key), RequestBody.fromBytes(Bytes.of(key.hashCode(), bytes)));
  }

  private Set<String> keys(String bucket) {
    return s3.listObjectsV2(b -> b.bucket(bucket)).contents().stream()
        .map(S3Object::key)
        .collect(Collectors.toSet());
  }

  private static <T> void eventually(T expected, Callable<T> actual) throws Exception {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    var last = actual.call();
    while (!last.equals(expected) && System.nanoTime() < deadline) {
      LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
      last = actual.call();
    }
    assertEquals(expected, last);
  }

  @Test
  void copiedStoreExpiresNothingUntilItIsResumed() throws Exception {
    var bucket = bucket("general-copied");
    LifecycleRules.put(s3, bucket, LifecycleRules.expire("logs/", 1));
    Files.writeString(server.data().resolve("location"), "");
    server.restart();
    try {
      put(bucket, "logs/old", 100);
      // Two of these days, and the rounding to the next one.
      Thread.sleep(Duration.ofSeconds(6));
      assertEquals(Set.of("logs/old"), keys(bucket));
    } finally {
      Coffer.run("resume", "--data", server.data().toString());
    }
    eventually(Set.of(), () -> keys(bucket));
  }

  @ParameterizedTest
  @ValueSource(strings = {"expiring", "general-expiring"})
  void onlyExpiredObjectsAreDeleted(String name) throws Exception {
    var bucket = bucket(name);
    put(bucket, "logs/old", 100);
    put(bucket, "kept/old", 100);
    put(bucket, "sized/small", 10);
    put(bucket, "sized/middle", 100);
    put(bucket, "sized/large", 1000);
    LifecycleRules.put(
        s3,
        bucket,
        LifecycleRules.expire("logs/", 1),
        LifecycleRules.expire("kept/", 1000),
        LifecycleRules.rule(
            r ->
                r.filter(
                        f ->
                            f.and(
                                a ->
                                    a.prefix("sized/")
                                        .objectSizeGreaterThan(10L)
                                        .objectSizeLessThan(1000L)))
                    .expiration(e -> e.days(1))));
    eventually(Set.of("kept/old", "sized/small", "sized/large"), () -> keys(bucket));
    assertEquals(3, s3.getBucketLifecycleConfiguration(b -> b.bucket(bucket)).rules().size());
  }

  @Test
  void disabledRuleHasNoEffect() throws Exception {
    var bucket = bucket("switched-off");
    put(bucket, "off/a", 10);
    put(bucket, "on/a", 10);
    LifecycleRules.put(
        s3,
        bucket,
        LifecycleRules.expire("on/", 1),
        LifecycleRules.expire("off/", 1).toBuilder().status("Disabled").build());
    eventually(Set.of("off/a"), () -> keys(bucket));
  }

  @ParameterizedTest
  @ValueSource(strings = {"aborting", "general-aborting"})
  void incompleteUploadsAreAborted(String name) throws Exception {
    var bucket = bucket(name);
    for (var key : Set.of("left/a", "kept/a")) {
      var upload = s3.createMultipartUpload(b -> b.bucket(bucket).key(key)).uploadId();
      s3.uploadPart(
          b -> b.bucket(bucket).key(key).uploadId(upload).partNumber(1),
          RequestBody.fromBytes(Bytes.of(1, BIG)));
    }
    LifecycleRules.put(
        s3,
        bucket,
        LifecycleRules.rule(
            r ->
                r.filter(f -> f.prefix("left/"))
                    .abortIncompleteMultipartUpload(a -> a.daysAfterInitiation(1))));
    eventually(
        Set.of("kept/a"),
        () ->
            s3.listMultipartUploads(b -> b.bucket(bucket)).uploads().stream()
                .map(upload -> upload.key())
                .collect(Collectors.toSet()));
  }

  @Test
  void noncurrentVersionsAndDeleteMarkersExpire() throws Exception {
    var bucket = bucket("general-versions");
    s3.putBucketVersioning(b -> b.bucket(bucket).versioningConfiguration(v -> v.status("Enabled")));
    put(bucket, "kept", 10);
    put(bucket, "kept", 20);
    put(bucket, "deleted", 10);
    s3.deleteObject(b -> b.bucket(bucket).key("deleted"));
    LifecycleRules.put(
        s3,
        bucket,
        LifecycleRules.rule(
            r ->
                r.filter(f -> f.prefix(""))
                    .expiration(e -> e.expiredObjectDeleteMarker(true))
                    .noncurrentVersionExpiration(n -> n.noncurrentDays(1))));
    eventually(
        "kept 20, 0 markers",
        () -> {
          var listed = s3.listObjectVersions(b -> b.bucket(bucket));
          return listed.versions().stream()
                  .map(version -> version.key() + " " + version.size())
                  .collect(Collectors.joining(" "))
              + ", "
              + listed.deleteMarkers().size()
              + " markers";
        });
  }

  /** Puts the server's clock ahead, and waits until it has told of that. */
  private void jump(Duration ahead, boolean believed) throws Exception {
    clock.set(ahead);
    eventually(believed, () -> metrics().contains("coffer_expiry_paused 0"));
  }

  private String metrics() throws Exception {
    try (var answer = server.endpoint().resolve("/-/metrics").toURL().openStream()) {
      return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void clockJumpPausesExpiryUntilConfirmed() throws Exception {
    var bucket = bucket("general-jump");
    put(bucket, "a", 10);
    LifecycleRules.put(s3, bucket, LifecycleRules.expire("", 10_000));
    jump(Duration.ofDays(8), false);
    // For some looks at the rules.
    LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
    jump(Duration.ZERO, true);
    assertEquals(Set.of("a"), keys(bucket));
    jump(Duration.ofDays(8), false);
    confirmClock();
    eventually(
        Set.of(),
        () -> {
          jump(Duration.ofDays(8), true);
          LockSupport.parkNanos(Duration.ofMillis(400).toNanos());
          jump(Duration.ZERO, false);
          return keys(bucket);
        });
    confirmClock();
    jump(Duration.ZERO, true);
  }

  private void confirmClock() {
    assertEquals(
        "coffer: clock confirmed; expiry resumes\nexit 0",
        Coffer.run("clock", "confirm", "--data", server.data().toString()));
  }

  private void allow(String target, String service) {
    var policy =
        """
        {"Statement":{"Effect":"Allow","Principal":{"Service":"%s"},"Action":"s3:PutObject",
         "Resource":"arn:aws:s3:::%s/*","Condition":{"StringEquals":{"aws:SourceAccount":"%s"}}}}
        """
            .formatted(service, target, StartedServer.ACCOUNT);
    s3.putBucketPolicy(b -> b.bucket(target).policy(policy));
  }

  private String text(String bucket, String key) {
    return s3.getObjectAsBytes(b -> b.bucket(bucket).key(key)).asUtf8String();
  }

  /** Deliveries are not logged, or they would never end. */
  @Test
  void bucketMayLogToItself() throws Exception {
    var bucket = bucket("general-logged");
    allow(bucket, "logging.s3.amazonaws.com");
    s3.putBucketLogging(
        b ->
            b.bucket(bucket)
                .bucketLoggingStatus(
                    l -> l.loggingEnabled(e -> e.targetBucket(bucket).targetPrefix("logs/"))));
    put(bucket, "seen", 10);
    eventually(true, () -> logged(bucket).contains(" REST.PUT.OBJECT seen "));
    // Its line would come after that of the delivery that was just read.
    put(bucket, "later", 10);
    eventually(true, () -> logged(bucket).contains(" REST.PUT.OBJECT later "));
    var deliveries =
        logged(bucket)
            .lines()
            .filter(line -> line.contains("logs/") && !line.contains(" REST.GET.OBJECT "));
    assertEquals(List.of(), deliveries.toList());
    LifecycleRules.put(s3, bucket, LifecycleRules.expire("seen", 1));
    eventually(true, () -> logged(bucket).contains(" S3.EXPIRE.OBJECT seen \"-\" - - - 10"));
  }

  /** All lines that were delivered to the bucket. */
  private String logged(String bucket) {
    return keys(bucket).stream()
        .filter(key -> key.startsWith("logs/"))
        .map(key -> text(bucket, key))
        .collect(Collectors.joining());
  }

  @Test
  void inventoryIsDeliveredOnceForEachDay() throws Exception {
    var source = bucket("general-listed");
    var target = bucket("general-reports");
    allow(target, "s3.amazonaws.com");
    put(source, "a b", 10);
    put(source, "c", 20);
    orderInventory(
        source, target, InventoryIncludedObjectVersions.CURRENT, "Size", "EncryptionStatus");
    eventually(true, () -> keys(target).size() >= 4);
    // For another report, which must not come.
    LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
    assertEquals(4, keys(target).size(), "data, manifest, its checksum and links");
    assertEquals(1, keys(target).stream().filter(key -> key.endsWith("/manifest.json")).count());
    assertEquals(
        "\"general-listed\",\"a%20b\",\"10\",\"SSE-S3\"\n"
            + "\"general-listed\",\"c\",\"20\",\"SSE-S3\"\n",
        inventoryRows(source, target));
  }

  @Test
  void inventoryOfADirectoryBucketHasItsOwnFieldsAndService() throws Exception {
    var source = bucket("listed");
    var target = bucket("general-zonal-reports");
    put(source, "a/b", 10);
    put(source, "c", 20);
    LifecycleRules.put(s3, source, LifecycleRules.expire("a/", 1_000_000));
    var all = InventoryIncludedObjectVersions.ALL;
    var refused =
        assertThrows(S3Exception.class, () -> orderInventory(source, target, all, "ObjectOwner"));
    assertEquals("MalformedXML", refused.awsErrorDetails().errorCode());

    allow(target, "s3.amazonaws.com");
    orderInventory(source, target, all, "StorageClass", "LifecycleExpirationDate");
    LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
    assertEquals(Set.of(), keys(target), "the service of general purpose buckets is another one");
    allow(target, "s3express.amazonaws.com");
    eventually(4, () -> keys(target).size());
    var written = s3.listObjectsV2(b -> b.bucket(source).prefix("a/")).contents().getFirst();
    var expiry =
        written.lastModified().plus(Duration.ofDays(1_000_001)).truncatedTo(ChronoUnit.DAYS);
    assertEquals(
        """
        "%1$s","a/b","null","true","false","EXPRESS_ONEZONE","%2$s"
        "%1$s","c","null","true","false","EXPRESS_ONEZONE",""
        """
            .formatted(source, expiry.toString().replace("Z", ".000Z")),
        inventoryRows(source, target));
  }

  private void orderInventory(
      String source, String target, InventoryIncludedObjectVersions versions, String... fields) {
    s3.putBucketInventoryConfiguration(
        b ->
            b.bucket(source)
                .id("all")
                .inventoryConfiguration(
                    i ->
                        i.id("all")
                            .isEnabled(true)
                            .includedObjectVersions(versions)
                            .optionalFieldsWithStrings(fields)
                            .schedule(s -> s.frequency(InventoryFrequency.DAILY))
                            .destination(
                                d ->
                                    d.s3BucketDestination(
                                        t ->
                                            t.bucket("arn:aws:s3:::" + target)
                                                .format(InventoryFormat.CSV)
                                                .prefix("in")))));
  }

  private String inventoryRows(String source, String target) throws Exception {
    var data =
        keys(target).stream().filter(key -> key.endsWith(".csv.gz")).findFirst().orElseThrow();
    assertTrue(data.startsWith("in/" + source + "/all/data/"), data);
    try (var rows =
        new GZIPInputStream(s3.getObjectAsBytes(b -> b.bucket(target).key(data)).asInputStream())) {
      return new String(rows.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Bytes in the files of the chunk stores. */
  private long chunkBytes() throws Exception {
    long bytes = 0;
    for (var data : server.allData()) {
      try (var files = LiveFolder.walk(data.resolve("chunks"))) {
        bytes += files.filter(Files::isRegularFile).mapToLong(LifecycleIT::size).sum();
      }
    }
    return bytes;
  }

  private static long size(Path file) {
    try {
      return Files.size(file);
    } catch (java.io.IOException deletedMeanwhile) {
      return 0;
    }
  }

  @Test
  void expiredObjectsReleaseDiskSpace() throws Exception {
    var bucket = bucket("space");
    put(bucket, "warm", 10);
    long before = chunkBytes();
    for (int index = 0; index < 4; index++) {
      put(bucket, "big/" + index, 12 << 20);
    }
    assertTrue(chunkBytes() - before > 45L << 20, "large objects are chunks");
    LifecycleRules.put(s3, bucket, LifecycleRules.expire("big/", 1));
    eventually(Set.of("warm"), () -> keys(bucket));
    eventually(true, () -> chunkBytes() - before < 12L << 20);
  }
}
