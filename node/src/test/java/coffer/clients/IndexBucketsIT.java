package coffer.clients;

import static coffer.clients.IndexCluster.EARLIER_BUCKET;
import static coffer.clients.IndexCluster.run;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.client.RemoteFailure;
import coffer.node.client.S3Access;
import coffer.node.client.SignedClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/**
 * What the tests in the {@link StorageNodeForm} cannot show: older buckets beside new ones, and the
 * work of several nodes. Requests go through the storage node.
 */
@StartsCluster
@EnabledIfSystemProperty(named = "coffer.long", matches = "true")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(200)
final class IndexBucketsIT {
  /** In the index, as copies, and as shards. */
  private static final List<Integer> SIZES = List.of(100, 40_000, 1_000_000);

  private static IndexCluster cluster;
  private static StartedServer storage;
  private static S3Client s3;

  @BeforeAll
  @Timeout(400)
  static void start(@TempDir Path folder) throws Exception {
    cluster = IndexCluster.start(folder);
    storage = cluster.storageNode();
    s3 = storage.s3();
  }

  @AfterAll
  static void stop() throws Exception {
    if (s3 != null) {
      s3.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  /** It is the first, so that no other test's garbage goes meanwhile. */
  @Test
  @Order(1)
  void deletedObjectsLeaveAllDrives() {
    s3.createBucket(b -> b.bucket("garbage"));
    double before = sum(cluster.all(), "coffer_drive_pieces");
    SIZES.forEach(size -> put("garbage", size));
    assertTrue(sum(cluster.all(), "coffer_drive_pieces") > before);
    SIZES.forEach(size -> s3.deleteObject(b -> b.bucket("garbage").key("k" + size)));
    HealthPages.await(() -> sum(cluster.all(), "coffer_drive_pieces"), now -> now <= before);
    HealthPages.await(
        () -> sum(cluster.indexNodes(), "coffer_garbage_collected_total"), blobs -> blobs >= 2);
  }

  @Test
  void bucketQuotaIsExactThroughAllNodes() throws Exception {
    s3.createBucket(b -> b.bucket("limited"));
    var clients = cluster.all().stream().map(StartedServer::s3).toList();
    try {
      new QuotaSteps(storage.endpoint()).fillExactly(clients, "limited");
    } finally {
      clients.forEach(S3Client::close);
    }
  }

  @Test
  void keyOfObjectsInBothGroupsIsRetired() {
    var buckets = List.of(EARLIER_BUCKET, "encrypted");
    s3.createBucket(b -> b.bucket("encrypted"));
    try (var kms = storage.kms()) {
      var old = kms.createKey().keyMetadata().arn();
      var next = kms.createKey().keyMetadata().arn();
      for (var bucket : buckets) {
        for (int size : SIZES) {
          s3.putObject(
              b ->
                  b.bucket(bucket)
                      .key("k" + size)
                      .serverSideEncryption(ServerSideEncryption.AWS_KMS)
                      .ssekmsKeyId(old),
              RequestBody.fromBytes(Bytes.of(1, size)));
        }
      }
      assertEquals(buckets.size() * SIZES.size(), dependents(old));

      var said = run(storage, "retire-key", old, "--to", next);
      assertTrue(said.endsWith("exit 0"), said);
      assertEquals(0, dependents(old));
      buckets.forEach(bucket -> SIZES.forEach(size -> read(bucket, "k" + size, size)));

      kms.scheduleKeyDeletion(b -> b.keyId(next));
      HealthPages.await(
          () -> run(storage, "status"), text -> text.contains("will make 6 versions and uploads"));
      kms.cancelKeyDeletion(b -> b.keyId(next));
    }
  }

  @Test
  void followersAnswerUnderSteadyWrites() {
    s3.createBucket(b -> b.bucket("steady"));
    put("steady", 100);
    var ended = new AtomicBoolean();
    var writes =
        CompletableFuture.runAsync(
            () -> {
              while (!ended.get()) {
                put("steady", 101);
              }
            },
            Thread::startVirtualThread);
    var series = "coffer_index_follower_reads_total{answered_by=\"follower\"}";
    try {
      double before = sum(cluster.indexNodes(), series);
      int reads = 50;
      for (var node : cluster.indexNodes()) {
        try (var own = node.s3()) {
          for (int read = 0; read < reads; read++) {
            own.headObject(b -> b.bucket("steady").key("k100"));
          }
        }
      }
      // Two of the nodes follow. How many reads they leave to the leader depends on the machine.
      double answered = sum(cluster.indexNodes(), series) - before;
      assertTrue(answered >= reads / 5.0, "answered by followers: " + answered);
    } finally {
      ended.set(true);
      writes.join();
    }
  }

  /** It is the last, since the older bucket goes. */
  @Test
  @Order(Integer.MAX_VALUE)
  void olderBucketIsCopiedAndGivesUpItsName() {
    s3.createBucket(b -> b.bucket("copy"));
    for (int size : SIZES) {
      put(EARLIER_BUCKET, size);
      var key = "k" + size;
      s3.copyObject(
          b ->
              b.sourceBucket(EARLIER_BUCKET)
                  .sourceKey(key)
                  .destinationBucket("copy")
                  .destinationKey(key));
      read("copy", key, size);
      copyAsPart("copy", EARLIER_BUCKET, key);
      read(EARLIER_BUCKET, key, size);
    }
    var names = s3.listBuckets().buckets().stream().map(Bucket::name).toList();
    assertTrue(names.containsAll(List.of("copy", EARLIER_BUCKET)), names::toString);
    assertEquals(names.stream().sorted().toList(), names);
    var refusal = assertThrows(RemoteFailure.class, IndexBucketsIT::limitAccount);
    assertTrue(refusal.getMessage().contains("cannot cover both"), refusal::getMessage);

    SIZES.forEach(size -> s3.deleteObject(b -> b.bucket(EARLIER_BUCKET).key("k" + size)));
    s3.deleteBucket(b -> b.bucket(EARLIER_BUCKET));
    s3.createBucket(b -> b.bucket(EARLIER_BUCKET));
    put(EARLIER_BUCKET, 100);
    SIZES.forEach(size -> read("copy", "k" + size, size));

    limitAccount();
    HealthPages.await(IndexBucketsIT::refusalOfPut, "QuotaExceeded"::equals);
  }

  private static String refusalOfPut() {
    try {
      s3.putObject(b -> b.bucket("copy").key("more" + System.nanoTime()), RequestBody.empty());
      return "";
    } catch (S3Exception refused) {
      return refused.awsErrorDetails().errorCode();
    }
  }

  private static void limitAccount() {
    try (var client = signed()) {
      var quota = Map.of("AccountId", StartedServer.ACCOUNT, "Objects", "1");
      client.query("iam", "UpdateAccountQuota", quota);
    }
  }

  private static int dependents(String key) {
    try (var client = signed()) {
      var found = client.query("iam", "ListKeyDependents", Map.of("KeyId", key));
      assertEquals("false", found.childText("IsTruncated").orElseThrow());
      return found.child("Dependents").orElseThrow().children("member").size();
    }
  }

  private static SignedClient signed() {
    return SignedClient.of(S3Access.of(PythonScript.clientOf(storage.endpoint())));
  }

  private static void copyAsPart(String from, String to, String key) {
    var upload = s3.createMultipartUpload(b -> b.bucket(to).key(key)).uploadId();
    var copied =
        s3.uploadPartCopy(
            b ->
                b.sourceBucket(from)
                    .sourceKey(key)
                    .destinationBucket(to)
                    .destinationKey(key)
                    .uploadId(upload)
                    .partNumber(1));
    var part = CompletedPart.builder().partNumber(1).eTag(copied.copyPartResult().eTag()).build();
    s3.completeMultipartUpload(
        b -> b.bucket(to).key(key).uploadId(upload).multipartUpload(all -> all.parts(part)));
  }

  private static void put(String bucket, int size) {
    s3.putObject(b -> b.bucket(bucket).key("k" + size), RequestBody.fromBytes(Bytes.of(1, size)));
  }

  private static void read(String bucket, String key, int size) {
    assertArrayEquals(
        Bytes.of(1, size), s3.getObjectAsBytes(b -> b.bucket(bucket).key(key)).asByteArray());
  }

  private static double sum(List<StartedServer> nodes, String series) {
    double sum = 0;
    for (var node : nodes) {
      try {
        sum += node.metric(series);
      } catch (Exception unread) {
        throw new AssertionError(unread);
      }
    }
    return sum;
  }
}
