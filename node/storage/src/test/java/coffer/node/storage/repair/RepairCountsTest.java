package coffer.node.storage.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.node.peer.placement.ClusterMap;
import coffer.node.storage.MemoryCluster;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node counts as missing or damaged, however often it looks. */
final class RepairCountsTest {
  private static final String BLOB = "01" + "7".repeat(30);

  private final MemoryCluster cluster = new MemoryCluster(1, 2);
  private final MemoryCluster.Node node = cluster.nodes.getFirst();
  private final MemoryCluster.Node other = cluster.nodes.getLast();
  private final Healing healing = cluster.repair.healing(node);

  @Test
  void copyThatAFullDiskRefusesStaysMissing() {
    cluster.repair.rows.add(BLOB);
    other.disk.blobs.put(BLOB, List.of(new byte[100]));
    node.disk.full = true;
    healing.suspect(BLOB, other.member.nodeId());
    healing.suspect(BLOB, other.member.nodeId());
    healing.tick();
    assertEquals(1, healing.progress().damaged());
    assertEquals(1, healing.progress().missing());

    node.disk.full = false;
    cluster.repair.tickAfter(node, Duration.ofSeconds(15));
    assertEquals(0, healing.progress().missing());
  }

  @Test
  void blobThatItsRepairIsWritingCountsOnce() {
    cluster.repair.rows.add(BLOB);
    other.down = true;
    healing.suspect(BLOB, other.member.nodeId());
    node.disk.open.add(BLOB);
    healing.tick();
    assertEquals(1, healing.progress().missing());
  }

  @Test
  void lostBlobCountsOnce() {
    cluster.repair.rows.add(BLOB);
    node.disk.blobs.put(BLOB, List.of(new byte[100]));
    for (int scrub = 0; scrub < 3; scrub++) {
      healing.copies().record(BLOB, new CopyVerdict.Damaged(0));
      cluster.repair.tickAfter(node, Duration.ofMinutes(1));
    }
    assertEquals(1, healing.progress().lost());
    assertEquals(0, healing.progress().missing());
  }

  @Test
  void moreBlobsThanHaveNamesAreCountedOnceInEachComparison() {
    int count = Shortfall.NAMED_MAX + 700;
    var blobs = cluster.repair.store(count);
    node.disk.blobs.clear();
    node.disk.full = true;
    blobs.subList(0, 600).forEach(other.disk.blobs::remove);
    for (int comparison = 0; comparison < 2; comparison++) {
      cluster.repair.tickAfter(node, Duration.ofMinutes(1));
      assertEquals(count - 600, healing.progress().missing());
      assertEquals(600, healing.progress().lost());
    }
    cluster.repair.rows.clear();
    cluster.repair.tickAfter(node, Duration.ofMinutes(1));
    assertEquals(0, healing.progress().missing() + healing.progress().lost());
  }

  @Test
  void damageCountsOnceAndOutlivesTheProcess(@TempDir Path data) throws IOException {
    try (var copies = new LocalCopies(node.disk, Optional.of(data), new Workers())) {
      copies.record(BLOB, new CopyVerdict.Damaged(3));
      copies.record(BLOB, new CopyVerdict.Damaged(3));
      assertEquals(1, copies.found());
    }
    var file = data.resolve(LocalCopies.FILE);
    Files.writeString(file, "torn lü\n", StandardOpenOption.APPEND);
    try (var copies = new LocalCopies(node.disk, Optional.of(data), new Workers())) {
      assertEquals(Set.of(BLOB), copies.damaged());
      assertEquals(OptionalInt.of(3), copies.damagedChunk(BLOB));
      copies.record(BLOB, new CopyVerdict.Sound());
    }
    assertFalse(Files.exists(file));
  }

  @Test
  void comparisonThatFailsProvesNothing() {
    var now = Instant.EPOCH;
    var schedule = new ComparisonSchedule(Duration.ofHours(1), Duration.ZERO, () -> now);
    schedule.begun(now);
    schedule.ended(now);
    schedule.mapIs(ClusterMap.hashed(List.of(node.member)), now);
    schedule.begun(now);
    assertEquals(Optional.empty(), schedule.last(), "the last one was of other members");
    schedule.ended(now);
    assertEquals(Optional.of(now), schedule.last());
  }
}
