package coffer.rig.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.cluster.DriveId;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Topology;
import coffer.rig.check.Finding;
import coffer.rig.check.Finding.Status;
import coffer.rig.health.Claim.Figure;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

final class ClaimCheckTest {
  private static final Topology ALONE = new Topology(1, 1, 6);
  private static final Topology ZONE = new Topology(1, 3, 3);
  private static final Figure TWO_DRIVES = new Figure(0, 0, 2);
  private static final Figure ONE_NODE = new Figure(0, 1, 1);

  /**
   * A store of one blob.
   *
   * @param shards a character for each drive: x if it has a shard
   */
  private record FakeStore(Topology topology, int needed, String shards, Claim claim)
      implements ClaimCheck.Store {
    @Override
    public List<NodeId> nodes() {
      return topology.nodes();
    }

    @Override
    public Optional<Claim> claim(NodeId node) {
      return Optional.of(claim);
    }

    @Override
    public Holdings holdings() {
      var pieces = new HashMap<DriveId, List<String>>();
      for (var node : nodes()) {
        for (var drive : topology.drivesOf(node)) {
          int at = pieces.size();
          var id = "%032x%02x%02x%02x".formatted(1, needed, shards.length() - needed, at);
          pieces.put(drive, shards.charAt(at) == 'x' ? List.of(id) : List.of());
        }
      }
      return new Holdings(topology, pieces, Set.of(new DriveId(nodes().getFirst(), 1)));
    }

    @Override
    public List<String> readWithout(Holdings.Loss loss, RandomGenerator random) {
      var left = holdings().pieces();
      loss.drives().forEach(left::remove);
      return left.values().stream().mapToInt(List::size).sum() < needed
          ? List.of("503")
          : List.of();
    }
  }

  private static void assertAlways(
      Status expected, Topology topology, int needed, String shards, Figure figure)
      throws InterruptedException {
    var store = new FakeStore(topology, needed, shards, new Claim(Optional.of(figure), figure, ""));
    for (int seed = 0; seed < 20; seed++) {
      assertEquals(expected, check(store, seed).status(), shards + ", seed " + seed);
    }
  }

  private static Finding check(FakeStore store, long seed) throws InterruptedException {
    var check = new ClaimCheck(store, _ -> {});
    check.test("now", Duration.ZERO, new SplittableRandom(seed));
    check.requireTarget("now", Duration.ZERO);
    return check.finding();
  }

  @Test
  void trueClaimsPass() throws Exception {
    assertAlways(Status.OK, ALONE, 4, "xxxxxx", TWO_DRIVES);
    assertAlways(Status.OK, ZONE, 5, "x-xxxxxxx", ONE_NODE);
  }

  @Test
  void theFewLossesThatRefuteAClaimAreFound() throws Exception {
    assertAlways(Status.VIOLATED, ALONE, 2, "-x-x-x", TWO_DRIVES);
    assertAlways(Status.VIOLATED, ZONE, 5, "x-xxxxxx-", ONE_NODE);
    assertAlways(Status.VIOLATED, new Topology(3, 3), 5, "x-xxx-xxx", new Figure(1, 0, 0));
  }

  @Test
  void figureThatStaysLowOrUnknownFails() throws Exception {
    for (var now : List.of("null", "{\"drives\":1}")) {
      var claim =
          Claim.parse(
              "{\"canFail\":{\"now\":%s,\"target\":{\"drives\":2},\"limit\":\"few mirrors\"}}"
                  .formatted(now));
      var finding = check(new FakeStore(ALONE, 4, "xxxxxx", claim), 1);
      assertEquals(Status.VIOLATED, finding.status());
      assertTrue(finding.offences().getFirst().endsWith("few mirrors"), finding::toString);
    }
  }

  @Test
  void onlyTheLossOfAZoneExcusesItsBuckets() {
    var holdings =
        new FakeStore(new Topology(3, 1), 2, "xxx", new Claim(Optional.empty(), ONE_NODE, ""))
            .holdings();
    assertEquals(Set.of(), holdings.worst(ONE_NODE, new SplittableRandom(1)).zones());
    assertEquals(
        Set.of("zone1-az1"), holdings.worst(new Figure(1, 0, 0), new SplittableRandom(1)).zones());
  }
}
