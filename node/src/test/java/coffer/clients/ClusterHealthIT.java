package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import coffer.node.cluster.status.BlobCounts;
import coffer.node.cluster.status.ClusterStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** What a cluster says of itself when copies, nodes and quorums are lost. */
@StartsCluster
@Timeout(400)
final class ClusterHealthIT {
  private static final int OBJECTS = 6;
  private static final int SIZE = 2 << 20;

  @Test
  void damageAndDeadNodesAreCountedOnce(@TempDir Path folder) throws Exception {
    try (var nodes = new JoinedNodes(folder);
        var s3 = nodes.first().s3()) {
      var cluster = new ArrayList<>(List.of(nodes.first()));
      cluster.addAll(nodes.join("zone2-az1", "zone3-az1"));
      var pages = new HealthPages(nodes.first().endpoint());
      JoinedNodes.await(nodes.first(), ClusterHealthIT::isWhole);
      fill(s3);
      for (var node : cluster) {
        HealthPages.await(() -> BlobDamage.files(node.data()).size(), files -> files == OBJECTS);
      }
      damageIsLostOrRepaired(cluster, s3, pages);
      otherZonesAreChecked(cluster, s3, pages);

      cluster.get(2).stop();
      var degraded = pages.await(status -> Long.valueOf(5).equals(status.blobs().degraded()));
      assertEquals(
          Map.of("ZONE_DOWN", 1L, "NODES_DOWN", 1L, "BLOBS_DEGRADED", 5L, "BLOBS_UNKNOWN", 1L),
          HealthPages.conditions(degraded));
      assertEquals(new BlobCounts(5L, null, null, 0L, 0L), degraded.blobs());
      assertEquals(5, degraded.underReplicated());
      assertEquals(5, degraded.nodes().getLast().missingRuns());
      HealthPages.await(pages::ready, status -> status == 200);

      cluster.get(1).stop();
      HealthPages.await(pages::ready, status -> status == 503);
      var alone =
          pages.await(
              status ->
                  HealthPages.conditions(status).containsKey("QUORUM_LOST")
                      && Long.valueOf(5).equals(status.blobs().degraded()));
      assertEquals(5, alone.underReplicated());
      assertEquals(Optional.of(10L), pages.metric("coffer_runs_missing"));
      var checked = Coffer.run("status", "--check", "--url", nodes.first().endpoint().toString());
      assertTrue(checked.contains("coffer recover") && checked.endsWith("exit 1"), checked);
    }
  }

  private static boolean isWhole(ClusterStatus status) {
    return status.healthy()
        && status.nodes().size() == 3
        && status.groups().stream().anyMatch(group -> group.voters().size() == 3);
  }

  /** The first blob is damaged alike everywhere; each copy of the second in another place. */
  private static void damageIsLostOrRepaired(
      List<StartedServer> cluster, S3Client s3, HealthPages pages) throws Exception {
    for (int zone = 1; zone <= 3; zone++) {
      var files = BlobDamage.files(cluster.get(zone - 1).data());
      BlobDamage.flip(files.get(0), 5000);
      BlobDamage.flip(files.get(1), zone == 1 ? 5000 : SIZE - 5000);
    }
    for (int attempt = 0; attempt < 3; attempt++) {
      var error =
          assertThrows(
              S3Exception.class, () -> s3.getObjectAsBytes(b -> b.bucket("kept").key("0")));
      assertTrue(error.awsErrorDetails().errorMessage().contains("is lost"), error.getMessage());
    }
    var deep = Coffer.run("check", "--data", cluster.getFirst().data().toString(), "--deep");
    assertTrue(
        deep.contains("kept\t0\tnull\tlost\n") && deep.endsWith(" 1 unreadable\nexit 1"), deep);
    var wished = Map.of("BLOBS_LOST", 1L, "COPIES_DAMAGED", 3L);
    var lost =
        pages.await(
            status ->
                HealthPages.conditions(status).equals(wished)
                    && status.nodes().stream().allMatch(node -> node.healedRuns() > 0));
    assertEquals(1, lost.underReplicated());
    s3.deleteObject(b -> b.bucket("kept").key("0"));
    pages.await(ClusterStatus::healthy);
  }

  private static void otherZonesAreChecked(
      List<StartedServer> cluster, S3Client s3, HealthPages pages) throws Exception {
    var before = BlobDamage.files(cluster.getFirst().data());
    var bucket = DirectoryBuckets.create(s3, "near");
    s3.putObject(b -> b.bucket(bucket).key("k"), RequestBody.fromBytes(Bytes.of(1, SIZE)));
    for (var file : BlobDamage.files(cluster.getFirst().data())) {
      if (!before.contains(file)) {
        Files.delete(file);
      }
    }
    var listed = Coffer.run("check", "--data", cluster.get(1).data().toString());
    assertEquals(
        bucket + "\tk\tnull\tlost\ncoffer: 6 objects checked, 1 unreadable\nexit 1", listed);
    HealthPages.await(
        pages::status,
        status -> Long.valueOf(1).equals(status.blobs().lost()),
        Duration.ofMinutes(1));
    s3.deleteObject(b -> b.bucket(bucket).key("k"));
    s3.deleteBucket(b -> b.bucket(bucket));
    JoinedNodes.await(cluster.getFirst(), ClusterStatus::healthy);
  }

  @Test
  void fullNodeSaysSoAndRefusesEverySize() throws Exception {
    int port = FreePorts.inARow(3);
    try (var disk = LoopDisk.make(1L << 30);
        var first =
            StartedServer.embedded("--cluster-host", "127.0.0.1", "--cluster-port", "" + port);
        var s3 = first.s3()) {
      fill(s3);
      var pages = new HealthPages(first.endpoint());
      long ballast = Files.getFileStore(disk.folder()).getUsableSpace() - (200L << 20);
      var filling = List.of("fallocate", "-l", "" + ballast, disk.folder() + "/ballast");
      assertEquals(0, new ProcessBuilder(filling).inheritIO().start().waitFor());

      try (var full =
              StartedServer.embeddedIn(
                  disk.folder().resolve("data"),
                  "--cluster-host",
                  "127.0.0.1",
                  "--cluster-port",
                  "" + FreePorts.inARow(3),
                  "--join",
                  "127.0.0.1:" + port,
                  "--cluster-id",
                  pages.status().cluster(),
                  "--token",
                  first.joinToken());
          var there = full.s3()) {
        long blobs = OBJECTS;
        var wished = Map.of("DISK_FULL", 1L, "BLOBS_DEGRADED", blobs, "BLOBS_AT_RISK", blobs);
        var status = pages.await(now -> HealthPages.conditions(now).equals(wished));
        assertEquals(OBJECTS, status.underReplicated());
        var own = new HealthPages(full.endpoint());
        assertEquals(Optional.of((long) OBJECTS), own.metric("coffer_runs_missing"));
        for (int size : new int[] {500, SIZE}) {
          var refused = assertThrows(S3Exception.class, () -> put(there, "more", size));
          assertTrue(refused.toString().contains("not enough free disk"), refused.getMessage());
        }
        assertEquals(200, own.ready(), "it still reads");
        assertEquals(
            SIZE, there.getObjectAsBytes(b -> b.bucket("kept").key("1")).asByteArray().length);

        Files.delete(disk.folder().resolve("ballast"));
        pages.await(ClusterStatus::healthy);
      }
    }
  }

  private static void fill(S3Client s3) {
    s3.createBucket(b -> b.bucket("kept"));
    for (int number = 0; number < OBJECTS; number++) {
      put(s3, "" + number, SIZE);
    }
  }

  private static void put(S3Client s3, String key, int size) {
    s3.putObject(b -> b.bucket("kept").key(key), RequestBody.fromBytes(Bytes.of(1, size)));
  }
}
