package coffer.node.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.blob.replica.MemoryCluster;
import coffer.node.placement.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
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

  private final MemoryCluster cluster = new MemoryCluster(1, 2, Clock.systemUTC());
  private final MemoryCluster.Node node = cluster.nodes.getFirst();
  private final MemoryCluster.Node other = cluster.nodes.getLast();
  private final Repairs repairs =
      new Repairs(
          new BlobCopier(
              node.disk, node.calls, new RateLimit(Long.MAX_VALUE, () -> 0, nanos -> {})),
          Runnable::run,
          () -> {},
          () -> {});

  @Test
  void copyThatAFullDiskRefusesStaysMissing() {
    other.disk.blobs.put(BLOB, List.of(new byte[100]));
    node.disk.full = true;
    assertTrue(repairs.add(BLOB, List.of(other.member)));
    assertFalse(repairs.add(BLOB, List.of(other.member)));
    assertEquals(List.of(), repairs.retain(Set.of(BLOB)));
    assertEquals(1, repairs.missing());

    node.disk.full = false;
    repairs.add(BLOB, List.of(other.member));
    assertEquals(0, repairs.missing());
  }

  @Test
  void blobThatItsRepairIsWritingCountsOnce() {
    var rows =
        new BlobReferences() {
          @Override
          public void forEachBlob(Visitor visitor) {
            visitor.visit(new Scope.Region(), BLOB);
          }

          @Override
          public boolean isGarbage(Scope scope, String blobId) {
            return false;
          }
        };
    var missing = new MissingBlobs(node.disk, rows, node, repairs, blob -> {});
    other.down = true;
    repairs.add(BLOB, List.of(other.member));
    node.disk.open.add(BLOB);
    missing.fetch(List.of(new Comparison.Blob(new Scope.Region(), BLOB)));
    assertEquals(1, repairs.missing() + missing.open());
  }

  @Test
  void lostBlobCountsOnce() {
    for (int scrub = 0; scrub < 3; scrub++) {
      repairs.addDamaged(BLOB, List.of(other.member));
      repairs.retain(Set.of());
      repairs.retryDamaged();
    }
    assertEquals(1, repairs.lost());
    assertEquals(0, repairs.missing());
  }

  @Test
  void damageCountsOnceAndOutlivesTheProcess(@TempDir Path data) throws IOException {
    try (var copies = new LocalCopies(node.disk, Optional.of(data))) {
      copies.record(BLOB, new CopyVerdict.Damaged(3));
      copies.record(BLOB, new CopyVerdict.Damaged(3));
      assertEquals(1, copies.found());
    }
    var file = data.resolve(LocalCopies.FILE);
    Files.writeString(file, "torn lü\n", StandardOpenOption.APPEND);
    try (var copies = new LocalCopies(node.disk, Optional.of(data))) {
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
    schedule.membersAre(List.of(node.member), now);
    schedule.begun(now);
    assertEquals(Optional.empty(), schedule.last(), "the last one was of other members");
    schedule.ended(now);
    assertEquals(Optional.of(now), schedule.last());
  }
}
