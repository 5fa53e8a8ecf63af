package coffer.node.storage.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.database.RemoteRows;
import coffer.node.peer.partition.remote.Purpose;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.MemoryCluster.Node;
import coffer.node.storage.rebuild.SampleBlob;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The repair of node 3, whose blobs are named by a group on nodes 0 and 1. */
final class RemoteRepairTest {
  private static final int LENGTH = 2000;
  private static final Duration MINUTE = Duration.ofSeconds(61);

  private final MemoryCluster cluster = new MemoryCluster(1, 4);
  private final Node self = cluster.node(3);
  @AutoClose private RemoteRows rows;

  @BeforeEach
  void open(@TempDir Path folder) {
    cluster.layOut("123", "2+1", "123");
    rows = new RemoteRows(cluster, 2, folder);
    cluster.repair.lists.put(self, rows.listOf(self, Purpose.REPAIR));
  }

  private SampleBlob store() {
    var blob = cluster.repair.store(LENGTH, false);
    rows.commit(List.of(blob.id), LENGTH);
    return blob;
  }

  private Healing.Progress tickAfter(Duration pause) {
    cluster.pass(pause);
    cluster.repair.healing(self).tick();
    return cluster.repair.healing(self).progress();
  }

  @Test
  void emptiedDriveIsRefilledAlthoughTheAskedReplicaFails() {
    var blobs = Stream.generate(this::store).limit(30).toList();
    var garbage = store();
    rows.delete(garbage.id);
    tickAfter(MINUTE);
    self.disk.blobs.clear();
    cluster.repair.healing(self).drivesChanged();
    var asked = new ArrayList<Node>();
    cluster.network.beforeCall =
        (node, path) -> {
          if (path.equals("find") && asked.add(node) && asked.size() == 10) {
            rows.on(node).gone = true;
          }
        };

    var progress = tickAfter(Duration.ZERO);
    blobs.forEach(cluster.repair::assertInPlace);
    assertEquals(2, Set.copyOf(asked).size());
    assertEquals(
        List.of(0L, 0L, 30L), List.of(progress.missing(), progress.lost(), progress.healed()));
    assertTrue(progress.lastFullComparison().isPresent());
  }

  @Test
  void missedWriteIsRepairedAfterItsNotice() {
    var leader = cluster.repair.healing(cluster.node(0));
    cluster.repair.leaders.add(cluster.node(0));
    tickAfter(MINUTE);
    leader.tick();
    assertEquals(Optional.empty(), tickAfter(Duration.ZERO).lastFullComparison(), "a new leader");
    assertTrue(tickAfter(MINUTE).lastFullComparison().isPresent());

    var blob = store();
    rows.on(cluster.node(0)).local().catchUp();
    rows.on(cluster.node(1)).local().catchUp();
    self.disk.blobs.clear();
    rows.questions.clear();
    leader.appliedIn(MemoryCluster.OBJECTS, blob.id);
    leader.tick();
    tickAfter(HealingSettings.usual().settle());
    cluster.repair.assertInPlace(blob);
    assertEquals(Set.of("find"), Set.copyOf(rows.questions));
  }

  @Test
  void noticeThatIsAheadOfTheAskedReplicaIsNotForgotten() {
    tickAfter(MINUTE);
    var blob = store();
    self.disk.blobs.clear();
    cluster.repair.healing(self).applied(MemoryCluster.REGION, blob.id);
    assertEquals(
        Optional.empty(), tickAfter(HealingSettings.usual().settle()).lastFullComparison());
    tickAfter(Duration.ofSeconds(15));
    cluster.repair.assertInPlace(blob);
  }

  @Test
  void nodeThatLacksNothingAsksOnlyForDigests() {
    Stream.generate(this::store).limit(30).forEach(cluster.repair::assertInPlace);
    tickAfter(MINUTE);
    tickAfter(MINUTE);
    assertEquals(List.of("barrier", "digests", "barrier", "digests"), rows.questions);
  }

  @Test
  void silentGroupMakesTheResultUnknownAndDamageIsStillRepaired() {
    var blob = store();
    assertTrue(tickAfter(MINUTE).lastFullComparison().isPresent());
    cluster.objectsOn.forEach(node -> rows.on(node).stuck = true);
    assertThrows(IllegalStateException.class, () -> tickAfter(MINUTE));
    assertEquals(Optional.empty(), cluster.repair.healing(self).progress().lastFullComparison());

    var shard = cluster.shard(blob.id, 2);
    self.disk.damaged.add(shard);
    cluster.repair.healing(self).suspect(shard, cluster.node(1).id());
    assertEquals(Set.of(), self.disk.damaged);
    cluster.repair.assertInPlace(blob);

    cluster.objectsOn.forEach(node -> rows.on(node).stuck = false);
    assertTrue(tickAfter(MINUTE).lastFullComparison().isPresent());
  }
}
