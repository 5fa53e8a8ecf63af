package coffer.node.storage.simulation;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import coffer.node.peer.placement.SlotTable;
import coffer.node.planner.Topology;
import coffer.node.storage.rebuild.Plan;
import coffer.node.storage.rebuild.Stock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The long form is in docs/design/layout-simulation.md. */
final class SimulationTest {
  private static final double YEARS =
      Double.parseDouble(System.getProperty("coffer.simulation.years", "0.5"));
  private static final int SEEDS = Integer.getInteger("coffer.simulation.seeds", 1);
  private static final String ZONES = System.getProperty("coffer.simulation.zones", "3");

  /** Long enough for one event of each kind. */
  private static final double FEW_WEEKS = 0.05;

  @Test
  void clusterStaysBalancedMovesLittleAndKeepsItsPromises() {
    for (var zones : List.of(ZONES.split(",", -1))) {
      for (int seed = 1; seed <= SEEDS; seed++) {
        var figures = Simulation.run(seed, Integer.parseInt(zones), YEARS, new Decisions());
        System.out.println(zones + " zones, seed " + seed + ": " + figures);
        assertTrue(figures.layouts() >= 10 * YEARS && figures.rests() >= 10 * YEARS);
      }
    }
  }

  @Test
  void checkerFindsDeletionBeforeTheMove() {
    assertFound(
        "deleted a piece that was needed",
        new Decisions() {
          @Override
          boolean mayGo(PieceId piece, List<Slot> slots, Set<Slot> confirmed, Stock stock) {
            return stock.spare() > 0;
          }
        });
  }

  @Test
  void checkerFindsParityThatIsNotRebuilt() {
    assertFound(
        "not repaired",
        new Decisions() {
          @Override
          List<PieceId> build(Plan.Facts facts, Plan.Room room) {
            return super.build(facts, room).stream().filter(piece -> piece.number() < 8).toList();
          }
        });
  }

  @Test
  void checkerFindsSharesThatIgnoreCapacity() {
    assertFound(
        "unbalanced",
        new Decisions() {
          @Override
          Layout layout(Optional<Layout> current, Topology topology, Map<String, Layout> back) {
            var nodes = topology.nodes().stream().map(SimulationTest::halfwayToAverage).toList();
            return super.layout(current, new Topology(nodes), back);
          }
        });
  }

  @Test
  void checkerFindsNeedlessMovement() {
    assertFound(
        "moved too much",
        new Decisions() {
          @Override
          Layout layout(Optional<Layout> current, Topology topology, Map<String, Layout> back) {
            var next = super.layout(current, topology, back);
            return current.equals(Optional.of(next)) ? next : renumbered(next);
          }
        });
  }

  /** Two shards change places in some partitions. */
  private static Layout renumbered(Layout layout) {
    var shards = layout.shards().orElseThrow();
    var table =
        SlotTable.of(
            shards.code().width(),
            (partition, slot) ->
                shards.table().node(partition, partition < 200 && slot < 2 ? 1 - slot : slot));
    return new Layout(
        layout.version(), layout.copies(), Optional.of(new Layout.Shards(shards.code(), table)));
  }

  private static Topology.Node halfwayToAverage(Topology.Node node) {
    var drives = node.driveBytes().stream().map(bytes -> bytes + 14_000_000_000_000L).toList();
    return new Topology.Node(
        node.id(), node.zone(), drives, node.usedBytes(), node.drives(), node.state());
  }

  private static void assertFound(String finding, Decisions planted) {
    var error = assertThrows(AssertionError.class, () -> Simulation.run(1, 3, FEW_WEEKS, planted));
    assertTrue(String.valueOf(error.getMessage()).startsWith(finding), error::toString);
  }
}
