package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.house.FloorPlan.Use;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that the comparison of diagram and code finds what it is there for. */
final class FloorPlanTest {
  private static final FloorPlan PLAN =
      FloorPlan.of(
          """
          ```text
          [node.index] [node.storage]
          [store]
          ```
          """);
  private static final List<String> PACKAGES =
      List.of("node.index", "node.index.row", "node.storage", "store.bucket");

  @Test
  void usesDownwardsAndWithinABoxAgree() {
    var uses =
        List.of(new Use("node.index.row", "store.bucket"), new Use("node.index", "node.index.row"));
    assertEquals(Set.of(), PLAN.differences(PACKAGES, uses));
  }

  @Test
  void usesUpwardsAndSidewaysDiffer() {
    var uses =
        List.of(new Use("store.bucket", "node.index.row"), new Use("node.storage", "node.index"));
    assertEquals(
        Set.of(
            "store uses node.index, which is not below it",
            "node.storage uses node.index, which is not below it"),
        PLAN.differences(PACKAGES, uses));
  }

  @Test
  void missingAndInventedBoxesDiffer() {
    assertEquals(
        Set.of("node.drive is not drawn", "node.storage does not exist"),
        PLAN.differences(List.of("node.index", "node.drive.code", "store"), List.of()));
  }

  @Test
  void parentsAreFoundAtEveryLevel() {
    assertEquals(Set.of("node", "node.index", "store"), FloorPlan.parents(PACKAGES));
  }
}
