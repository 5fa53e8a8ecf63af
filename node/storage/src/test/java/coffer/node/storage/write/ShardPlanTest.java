package coffer.node.storage.write;

import static coffer.node.storage.MemoryCluster.REGION;
import static coffer.node.storage.write.Transfers.CHUNK;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.quorum.Quorum;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShardPlanTest {
  private static final String BLOB = "03" + "5".repeat(30);

  private static Optional<ShardPlan> plan(MemoryCluster cluster, Integer... away) {
    var absent = Stream.of(away).map(number -> cluster.node(number).member).toList();
    return ShardPlan.of(cluster.map(), REGION, BLOB, 0, node -> absent.contains(node) ? 0 : 16);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, 2+2, DRIVE, 3",
    "1, 1, 8+3, DRIVE, 9",
    "1, 3, 5+4, NODE, 8",
    "3, 1, 5+4, ZONE, 8",
    "3, 3, 5+4, ZONE, 8",
    "2, 3, 4+2, NODE, 5",
    "1, 12, 8+3, NODE, 9"
  })
  void quorumLeavesKAfterTheLossOfADomain(
      int zones, int nodes, String code, Quorum.Domain domain, int least) {
    var plan = plan(new MemoryCluster(zones, nodes, 1).coded(code)).orElseThrow();
    assertEquals(domain, plan.quorum().domain());
    int width = plan.shards().size();
    for (int set = 0; set < 1 << width; set++) {
      int chosen = set;
      var holders =
          IntStream.range(0, width)
              .filter(shard -> (chosen >> shard & 1) == 1)
              .mapToObj(shard -> plan.shards().get(shard).node())
              .toList();
      assertEquals(holders.size() >= least, plan.quorum().holds(holders), holders.toString());
    }
  }

  @Test
  void spareOfTheSameZoneStandsIn() {
    var cluster = new MemoryCluster(3, 4, 1).coded("5+4");
    var shards = plan(cluster, 1).orElseThrow().shards();
    assertEquals(9, shards.size());
    assertEquals(cluster.node(10).member, shards.getLast().node());
    assertEquals(1, shards.getLast().piece().number());
  }

  @Test
  void sparesDoNotReplaceOneOfThreeZones() {
    assertEquals(
        Optional.empty(), plan(new MemoryCluster(3, 6, 1).coded("5+4"), 1, 4, 7, 10, 13, 16));
  }

  @Test
  void shardsAreLeftOutAsFarAsTheQuorumAllows() {
    var cluster = new MemoryCluster(1, 6, 1).coded("4+2");
    assertEquals(5, plan(cluster, 2).orElseThrow().shards().size());
    assertEquals(Optional.empty(), plan(cluster, 2, 3));
  }

  @Test
  void layoutOfOneNodeIsNotUsedOnceOthersHaveJoined() {
    var cluster = new MemoryCluster(1, 3, 6);
    var first = cluster.node(0).member.nodeId();
    cluster.layout = Optional.of(Layout.alone(1, first, 3, Optional.of(Code.parse("4+2"))));
    assertEquals(Optional.empty(), plan(cluster));
    var blob = cluster.transfers.write(4L * CHUNK);
    cluster.nodes.forEach(node -> assertEquals(Set.of(blob), node.disk.blobs.keySet()));
  }

  @Test
  void minRedundancyRaisesTheQuorum() {
    var map = new MemoryCluster(1, 1, 6).coded("4+2").map();
    assertTrue(ShardPlan.of(map, REGION, BLOB, 1, _ -> 5).isPresent());
    assertTrue(ShardPlan.of(map, REGION, BLOB, 2, _ -> 5).isEmpty());
    assertTrue(ShardPlan.of(map, REGION, BLOB, 2, _ -> 6).isPresent());
  }
}
