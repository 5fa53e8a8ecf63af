package coffer.clients;

import static coffer.clients.IndexCluster.id;
import static coffer.clients.IndexCluster.run;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.ConditionKind;
import coffer.node.config.StartException;
import coffer.node.runtime.Folders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** Index nodes that are stopped, lose their rows, or never come back. */
@StartsCluster
@Timeout(900)
@EnabledIfSystemProperty(named = "coffer.long", matches = "true")
final class IndexNodeLossIT {
  /** More than the sweep of the first test needs for an orphan. */
  private static final Duration SWEEP = Duration.ofSeconds(40);

  @TempDir Path folder;

  @Test
  void aSilentIndexNodeStopsTheSweepAndADeadOneIsReplaced() throws Exception {
    try (var cluster = IndexCluster.start(folder)) {
      var storage = cluster.storageNode();
      var holders = cluster.indexNodes();
      var silent = holders.getLast();
      var objects = new WrittenObjects(storage, "kept");
      cluster.awaitHealth();

      JoinedNodes.stop(cluster.all());
      var orphan = StoppedChunks.addOrphan(storage);
      JoinedNodes.startAgain(cluster.all().subList(0, 3));
      Thread.sleep(SWEEP);
      assertTrue(Files.exists(orphan));
      objects.assertServedBy(storage);
      assertSays("exit 1", run(storage, "ok-to-stop", "--node", id(holders.getFirst())));
      silent.startAgain();
      HealthPages.await(() -> Files.exists(orphan), exists -> !exists);
      cluster.assertIndexNodes(holders);
      assertEquals(0, storage.metric("coffer_runs_healed_total"));

      var dead = id(silent);
      cluster.nodes().remove(silent);
      objects.add(storage);
      var gateway = holders.getFirst();
      assertSays("is an index node", run(gateway, "decommission", "--node", dead));
      assertSays(
          "exit 0", run(gateway, "index", "set", id(storage), id(gateway), id(holders.get(1))));
      // The successor may not restart until the blobs of the dead node are rebuilt.
      assertSays("exit 0", run(gateway, "decommission", "--node", dead));
      assertSays("exit 0", run(gateway, "index", "status", "--wait"));
      cluster.assertIndexNodes(cluster.all());
      objects.assertServedBy(storage);
    }
  }

  @Test
  void anIndexNodeIsRefilledOrSucceededAtItsAddress() throws Exception {
    try (var cluster = IndexCluster.start(folder)) {
      var holders = cluster.indexNodes();
      var objects = new WrittenObjects(cluster.storageNode(), "kept");
      for (var lost : List.of("index/objects", "raft", "")) {
        var node = holders.getLast();
        node.stop();
        objects.add(cluster.storageNode());
        Folders.delete(node.data().resolve(lost));
        if (lost.isEmpty()) {
          Files.createDirectory(node.data());
        }
        node.startAgain();
        assertSays("exit 0", run(cluster.nodes().first(), "index", "status", "--wait"));
        cluster.assertIndexNodes(holders);
        objects.assertServedBy(node);
      }
    }
  }

  @Test
  void rowsAreNotDiscardedWhileTheOtherIndexNodesNeedThem() throws Exception {
    try (var cluster = IndexCluster.unchosen(folder, "b-az1", "c-az1", "d-az1", "e-az1")) {
      var first = cluster.nodes().first();
      var older = new WrittenObjects(first, "older");
      var holders = cluster.all().subList(2, 5);
      cluster.choose(holders);
      var objects = new WrittenObjects(first, "kept");
      cluster.awaitHealth();

      var damaged = holders.getFirst();
      JoinedNodes.stop(holders.subList(0, 2));
      JoinedNodes.await(first, now -> now.countOf(ConditionKind.INDEX_NODES_UNAVAILABLE) > 0);
      assertSays("have no leader", run(first, "index", "status"));
      older.add(first);
      Folders.delete(damaged.data().resolve("index/region"));
      var refusal = assertThrows(StartException.class, damaged::startAgain);
      assertSays("index nodes have no quorum", String.valueOf(refusal.getMessage()));
      assertTrue(IndexCluster.hasReplica(damaged));

      holders.get(1).startAgain();
      damaged.startAgain();
      cluster.assertIndexNodes(holders);
      objects.assertServedBy(damaged);
      older.assertServedBy(damaged);
    }
  }

  @Test
  void aChoiceIsCancelledAndTheNextGrowsAndShrinks() throws Exception {
    try (var cluster = IndexCluster.unchosen(folder, "b-az1", "c-az1", "d-az1", "e-az1")) {
      var first = cluster.nodes().first();
      var others = cluster.all().subList(1, 4);
      assertSays(
          "exit 0",
          run(first, "index", "set", id(others.get(0)), id(others.get(1)), id(others.get(2))));
      HealthPages.await(() -> run(first, "index", "status"), said -> said.contains("holds the"));
      assertSays("no index nodes", run(first, "index", "cancel", "--wait"));
      cluster.awaitHealth();
      assertEquals(List.of(), cluster.indexNodes());

      cluster.choose(others);
      var objects = new WrittenObjects(first, "kept");
      assertSays("exit 0", run(first, "index", "set", "--nodes", "5", "--wait"));
      cluster.assertIndexNodes(cluster.all());
      var fewer = List.of(first, others.getFirst(), cluster.all().getLast());
      objects.addDuring(first, () -> cluster.choose(fewer));
      cluster.assertIndexNodes(fewer);
      objects.assertServedBy(others.getLast());
    }
  }

  @Test
  void anOlderBucketIsCopiedAsTheManualSays() throws Exception {
    try (var cluster = IndexCluster.start(folder)) {
      copyOlderBucket(cluster);
    }
  }

  private void copyOlderBucket(IndexCluster cluster) {
    var node = cluster.storageNode();
    var older = IndexCluster.EARLIER_BUCKET;
    var backup = folder.resolve("backup").toString();
    var content = Bytes.of(1, 600_000);
    try (var s3 = node.s3()) {
      s3.putObject(b -> b.bucket(older).key("k"), RequestBody.fromBytes(content));
      assertSays("exit 0", run(node, "backup", "--to", backup));
      assertSays(
          "exit 0", run(node, "restore", "--from", backup, "--bucket", older, "--as", "copy"));
      s3.deleteObject(b -> b.bucket(older).key("k"));
      s3.deleteBucket(b -> b.bucket(older));
      assertSays("exit 0", run(node, "restore", "--from", backup, "--bucket", older));
      for (var bucket : List.of("copy", older)) {
        assertArrayEquals(
            content, s3.getObjectAsBytes(b -> b.bucket(bucket).key("k")).asByteArray());
      }
    }
    var shown = run(node, "index", "status");
    assertFalse(shown.contains("older bucket"), shown);
  }

  private static void assertSays(String part, String said) {
    assertTrue(said.contains(part), said);
  }
}
