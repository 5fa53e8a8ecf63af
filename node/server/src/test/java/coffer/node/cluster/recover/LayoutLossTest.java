package coffer.node.cluster.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.SlotTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LayoutLossTest {
  /** Two nodes have three shards of every blob; the others share the last three. */
  private static final ClusterMap MAP =
      new ClusterMap(
          List.of(),
          Set.of(),
          Map.of(
              new Scope.Region(),
              new Layout(
                  1,
                  SlotTable.of(1, (_, _) -> "a"),
                  Optional.of(
                      new Layout.Shards(
                          new Code(5, 4),
                          SlotTable.of(
                              9,
                              (partition, slot) ->
                                  slot < 3 ? "a" : slot < 6 ? "b" : "c" + partition % 2))))));

  private static List<String> lines(String... lost) {
    return LayoutLoss.of(MAP, Set.of(lost)).stream().map(LayoutLoss::text).toList();
  }

  @Test
  void moreLostShardsThanParityAreALoss() {
    assertEquals(List.of(), lines("a"));
    assertEquals(List.of(), lines("c0", "c1"));
    assertTrue(lines("a", "c0").getFirst().startsWith("about 50 % of the large objects of region"));
    assertTrue(lines("a", "b").getFirst().startsWith("ALL large objects of region"));
  }
}
