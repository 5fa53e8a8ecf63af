package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/**
 * The index of a cluster node is damaged while it is alone: first in the cluster, then in its zone.
 */
@StartsCluster
@Timeout(600)
final class OnlyReplicaIT {
  private static final List<String> BUCKETS = List.of("kept", DirectoryBuckets.name("kept"));

  private final List<String> keys = new ArrayList<>();

  @Test
  void onlyReplicasAreSalvagedAndOthersAreRefilled(@TempDir Path data) throws Exception {
    var region = data.resolve("index/region");
    var zone = data.resolve("index/zone");
    try (var cluster = new JoinedNodes(data)) {
      var node = cluster.first();
      try (var s3 = node.s3()) {
        s3.createBucket(create -> create.bucket("kept"));
        DirectoryBuckets.create(s3, "kept");
      }
      writeAndReadAll(node, "intact");
      node.stop();
      assertTrue(Files.exists(region.resolve("vital-rows")));
      damage(region);
      assertTrue(recover(data).contains(region.toString()));
      node.startAgain();
      writeAndReadAll(node, "salvaged");

      cluster.join("zone2-az1", "zone3-az1");
      awaitThreeVoters(node);
      writeAndReadAll(node, "joined");
      node.stop();
      assertTrue(Files.exists(zone.resolve("vital-rows")));
      damage(region);
      damage(zone);
      var voter = Files.readString(data.resolve("raft/peer"));
      var refusal = assertThrows(RuntimeException.class, node::startAgain).toString();
      assertTrue(refusal.contains(zone.toString()) && refusal.contains("coffer recover"), refusal);
      assertEquals(voter, Files.readString(data.resolve("raft/peer")));
      var report = recover(data);
      assertTrue(report.contains(zone.toString()), report);
      assertFalse(report.contains(region.toString()), report);
      node.startAgain();
      awaitThreeVoters(node);
      writeAndReadAll(node, "refilled");
    }
  }

  private static void damage(Path database) throws IOException {
    Files.write(database.resolve("CURRENT"), new byte[16]);
  }

  private static String recover(Path data) {
    var report = Coffer.run("recover", "--data", data.toString(), "--yes");
    assertTrue(report.contains("Nothing is lost") && report.endsWith("exit 0"), report);
    return report;
  }

  private static void awaitThreeVoters(StartedServer node) {
    JoinedNodes.await(
        node,
        status ->
            status.healthy()
                && status.groups().stream().anyMatch(group -> group.voters().size() == 3));
  }

  private void writeAndReadAll(StartedServer node, String newKey) {
    keys.add(newKey);
    try (var s3 = node.s3()) {
      for (var bucket : BUCKETS) {
        s3.putObject(put -> put.bucket(bucket).key(newKey), RequestBody.fromString(newKey));
        keys.forEach(key -> assertEquals(key, UserClients.read(s3, bucket, key)));
      }
    }
  }
}
