package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.cluster.status.ClusterStatus;
import coffer.node.config.DataFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** Downloads that outlast their objects, their buckets and the grace period of garbage. */
@StartsCluster
final class HeldDownloadsIT {
  private static final String HELD = "coffer_garbage_held_blobs";
  private static final String COLLECTED = "coffer_garbage_collected_total";
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final int PART_BYTES = 8 << 20;

  /** So many parts do not fit into the buffers of a connection. */
  private static final int PARTS = 3;

  @TempDir Path folder;

  @Test
  void standaloneNodeKeepsOnlyWhatIsBeingRead() throws Exception {
    try (var node = StartedServer.embedded(config());
        var s3 = node.s3()) {
      s3.createBucket(b -> b.bucket("general"));
      var download = downloadOfDeletedBucket(s3, "general");
      await(List.of(node), HELD, PARTS);
      await(List.of(node), COLLECTED, 1);
      finish(download);
      await(List.of(node), COLLECTED, 1 + PARTS);
      await(List.of(node), HELD, 0);
    }
  }

  /** In CI, the simulation deletes an object during a download in a cluster. */
  @Test
  @EnabledIfSystemProperty(named = "coffer.long", matches = "true")
  void downloadsThroughAFollowerOutlastTheLeader() throws Exception {
    try (var cluster = new JoinedNodes(folder.resolve("first"), config())) {
      cluster.join(JoinedNodes.ZONE, JoinedNodes.ZONE);
      var status = JoinedNodes.await(cluster.first(), HeldDownloadsIT::hasThreeVoters);
      var leader = cluster.all().stream().filter(node -> leads(node, status)).findAny();
      var others = cluster.all().stream().filter(node -> !leads(node, status)).toList();
      try (var one = others.getFirst().s3();
          var two = others.getLast().s3()) {
        one.createBucket(b -> b.bucket("general"));
        two.createBucket(b -> b.bucket("later"));
        var general = downloadOfDeletedBucket(one, "general");
        var directory = downloadOfDeletedBucket(two, DirectoryBuckets.create(two, "directory"));
        await(others, HELD, 2 * PARTS);
        await(cluster.all(), COLLECTED, 2);

        leader.orElseThrow().stop();
        long before = sum(others, COLLECTED);
        overwriteAndDelete(two, "later");
        await(others, COLLECTED, before + 1);
        finish(general);
        finish(directory);
        await(others, COLLECTED, before + 1 + 2 * PARTS);
      }
    }
  }

  private static boolean hasThreeVoters(ClusterStatus status) {
    return status.healthy() && status.groups().stream().allMatch(one -> one.voters().size() == 3);
  }

  private static boolean leads(StartedServer node, ClusterStatus status) {
    var id = DataFolder.openUnlocked(node.data()).nodeId();
    return id.equals(status.groups().getFirst().leader());
  }

  private String config() throws IOException {
    var settings = "lifecycle { garbage-interval = 200ms, garbage-grace = 2s }";
    return "--config=" + Files.writeString(folder.resolve("coffer.conf"), settings);
  }

  private static InputStream downloadOfDeletedBucket(S3Client s3, String bucket) {
    var id = s3.createMultipartUpload(b -> b.bucket(bucket).key("key")).uploadId();
    var parts = new ArrayList<CompletedPart>();
    while (parts.size() < PARTS) {
      int number = parts.size() + 1;
      var body = RequestBody.fromBytes(Bytes.of(number, PART_BYTES));
      var sent =
          s3.uploadPart(b -> b.bucket(bucket).key("key").uploadId(id).partNumber(number), body);
      parts.add(CompletedPart.builder().partNumber(number).eTag(sent.eTag()).build());
    }
    s3.completeMultipartUpload(
        b -> b.bucket(bucket).key("key").uploadId(id).multipartUpload(u -> u.parts(parts)));
    var download = s3.getObject(b -> b.bucket(bucket).key("key"));
    overwriteAndDelete(s3, bucket);
    s3.deleteBucket(b -> b.bucket(bucket));
    return download;
  }

  /** Leaves one more blob as garbage, which nobody reads. */
  private static void overwriteAndDelete(S3Client s3, String bucket) {
    s3.putObject(b -> b.bucket(bucket).key("key"), RequestBody.fromBytes(Bytes.of(0, 200_000)));
    s3.deleteObject(b -> b.bucket(bucket).key("key"));
  }

  private static void finish(InputStream download) throws IOException {
    try (download) {
      for (int number = 1; number <= PARTS; number++) {
        assertArrayEquals(Bytes.of(number, PART_BYTES), download.readNBytes(PART_BYTES));
      }
      assertEquals(-1, download.read());
    }
  }

  private static long sum(List<StartedServer> nodes, String metric) throws Exception {
    long sum = 0;
    for (var node : nodes) {
      sum += (long) node.metric(metric);
    }
    return sum;
  }

  private static void await(List<StartedServer> nodes, String metric, long expected)
      throws Exception {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (sum(nodes, metric) != expected && System.nanoTime() < deadline) {
      Thread.sleep(200);
    }
    assertEquals(expected, sum(nodes, metric), metric);
  }
}
