package coffer.simulation.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Shows that the check of who holds the rows can fail. */
final class StorageNodesTest {
  private static List<String> differences(boolean chosen, List<String> files, String bucket) {
    var held = new StorageNodes.Held("node1", chosen, files, Set.of(bucket));
    return new StorageNodes(List.of(held)).differences(Set.of("earlier"));
  }

  @Test
  void exactlyTheChosenNodesHaveAReplica() {
    assertEquals(List.of(), differences(true, List.of("objects"), "earlier"));
    assertEquals(List.of(), differences(false, List.of(), "earlier"));
    assertEquals(
        List.of("node1 is an index node without rows"), differences(true, List.of(), "earlier"));
    assertEquals(
        List.of("node1 is no index node, but has [objects]"),
        differences(false, List.of("objects"), "earlier"));
  }

  @Test
  void theRegionHasOnlyTheObjectsOfItsOwnBuckets() {
    assertEquals(
        List.of("node1 has objects of later in the region's rows"),
        differences(false, List.of(), "later"));
  }
}
