package coffer.node.storage.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.placement.Scope;
import coffer.node.storage.repair.Comparison.Blob;
import coffer.node.storage.replica.MemoryCluster;
import coffer.node.storage.replica.MemoryCluster.Node;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests of copies that a comparison took for surplus, by members that are no longer the same. */
final class DeletionsTest {
  private final Clock clock = Clock.systemUTC();
  private final Node node = new MemoryCluster(1, 1, clock).nodes.getFirst();
  private final String blob = node.disk.newBlobId(OptionalLong.of(1), true);

  @Test
  void nodeDoesNotConfirmItsOwnCopy() {
    assertKept(new Scope.Region());
  }

  @Test
  void copyWithoutAnyTargetIsKept() {
    assertKept(new Scope.Zone("without-nodes"));
  }

  private void assertKept(Scope scope) {
    node.disk.blobs.put(blob, List.of(new byte[1]));
    var deletions =
        new Deletions(
            node.disk,
            node,
            new Confirmation(node.calls),
            new ComparisonSchedule(Duration.ofHours(1), Duration.ZERO, clock));
    deletions.deleteSurplus(List.of(new Blob(scope, blob, 1)), clock.instant());
    assertTrue(node.disk.blobs.containsKey(blob));
    assertEquals(0, deletions.count());
  }
}
