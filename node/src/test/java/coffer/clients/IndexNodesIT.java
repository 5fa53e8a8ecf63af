package coffer.clients;

import static coffer.clients.IndexCluster.id;
import static coffer.clients.IndexCluster.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.Folders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster with index nodes. Each test has buckets of its own, and leaves the cluster healthy,
 * though perhaps with the role on other nodes.
 */
@StartsCluster
@Timeout(400)
final class IndexNodesIT {
  private static IndexCluster cluster;

  @BeforeAll
  @Timeout(400)
  static void start(@TempDir Path folder) throws Exception {
    cluster = IndexCluster.start(folder);
  }

  @AfterAll
  static void stop() throws Exception {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void aNodeWithoutTheIndexServesNewBucketsAndGetsNoneOfTheirRows() {
    var storage = cluster.storageNode();
    var objects = new WrittenObjects(storage, "served");
    long inObjects = cluster.objects().applied();
    long elsewhere = appliedElsewhere();
    for (int round = 0; round < 5; round++) {
      objects.add(storage);
    }
    assertTrue(cluster.objects().applied() >= inObjects + 20);
    // A layout or an election may add some entries meanwhile.
    assertTrue(appliedElsewhere() < elsewhere + 10);
    assertFalse(IndexCluster.hasReplica(storage));
    cluster.all().forEach(objects::assertServedBy);
  }

  private static long appliedElsewhere() {
    return cluster.awaitHealth().groups().stream()
        .filter(group -> !group.name().equals("objects"))
        .mapToLong(group -> group.applied())
        .sum();
  }

  @Test
  void commandsRefuseWhatWouldCostTheIndex() {
    var storage = cluster.storageNode();
    var holder = id(cluster.indexNodes().getFirst());
    assertRefused("is an index node", run(storage, "decommission", "--node", holder));
    assertRefused("cannot be undone", run(storage, "index", "cancel"));
    assertRefused("three or five", run(storage, "index", "set", holder));
    assertRefused("named twice", run(storage, "index", "set", holder, holder, id(storage)));
    assertRefused("there are 4", run(storage, "index", "set", "--nodes", "5"));

    var before = cluster.indexNodes();
    var kept = run(storage, "index", "set", "--nodes", "3", "--wait");
    assertTrue(kept.contains("1 older bucket: earlier\n") && kept.endsWith("exit 0"), kept);
    cluster.assertIndexNodes(before);
  }

  private static void assertRefused(String reason, String said) {
    assertTrue(said.contains(reason) && !said.endsWith("exit 0"), said);
  }

  @Test
  void theRoleMovesOffTheLeaderUnderLoad() throws Exception {
    var leader = cluster.objects().leader();
    var chosen = new ArrayList<>(cluster.all());
    chosen.removeIf(node -> id(node).equals(leader));
    // This one does not restart.
    var gateway = chosen.stream().filter(IndexCluster::hasReplica).findFirst().orElseThrow();
    var objects = new WrittenObjects(gateway, "moved");

    objects.addDuring(gateway, () -> cluster.choose(chosen));

    cluster.assertIndexNodes(chosen);
    assertEquals(leader, id(cluster.storageNode()));
    objects.assertServedBy(cluster.storageNode());
  }

  @Test
  void aStorageNodeRefillsItsDriveAndSweepsOnlyOrphans() throws Exception {
    var storage = cluster.storageNode();
    var objects = new WrittenObjects(storage, "refilled");
    objects.add(storage);
    objects.add(storage);
    cluster.awaitHealth();
    storage.stop();
    long pieces = StoppedChunks.pieces(storage);
    Folders.delete(StoppedChunks.folder(storage));
    var orphan = StoppedChunks.addOrphan(storage);
    storage.startAgain();

    HealthPages.await(() -> Files.exists(orphan), exists -> !exists);
    cluster.awaitHealth();

    // The repair would hide a wrong deletion, but not from its own count.
    long rebuilt = (long) storage.metric("coffer_runs_healed_total");
    assertTrue(rebuilt > 0 && rebuilt <= pieces, rebuilt + " of " + pieces);
    objects.assertServedBy(storage);
    var checked = run(storage, "check");
    assertTrue(checked.endsWith("exit 0"), checked);
  }
}
