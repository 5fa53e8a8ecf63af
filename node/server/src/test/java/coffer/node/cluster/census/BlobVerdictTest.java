package coffer.node.cluster.census;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.cluster.census.Holding.State;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.peer.placement.SlotTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Nodes a and d are in one zone, b and e in another, c in the third; 5+4 is on a, b and c. */
final class BlobVerdictTest {
  private static final Scope REGION = new Scope.Region();
  private static final String BLOB = "03" + "7".repeat(30);

  private ClusterMap map = map("abcde", "abc", "5+4", "aaabbbccc");

  private static ClusterMap map(String nodes, String copies, String code, String shards) {
    var members =
        Stream.of(nodes.split(""))
            .map(id -> new Member(id, "z" + id.charAt(0) % 3, "h", 1, id, Member.State.ACTIVE, ""))
            .toList();
    var coded = new Layout.Shards(Code.parse(code), table(shards));
    return new ClusterMap(
        members, Set.of(), Map.of(REGION, new Layout(1, table(copies), Optional.of(coded))));
  }

  private static SlotTable table(String nodes) {
    return SlotTable.of(nodes.length(), (_, slot) -> nodes.substring(slot, slot + 1));
  }

  /** The node of each shard by its number, or a dash. */
  private static List<Slot> shards(String code, String nodes) {
    return IntStream.range(0, nodes.length())
        .filter(at -> nodes.charAt(at) != '-')
        .mapToObj(
            at ->
                new Slot(
                    new PieceId.Shard(BLOB, Code.parse(code), at), nodes.substring(at, at + 1)))
        .toList();
  }

  private static List<Slot> copies(String nodes) {
    return new Layout(1, table(nodes), Optional.empty()).copiesOf(BLOB);
  }

  private State of(List<Slot> sound) {
    return new BlobVerdict(map, REGION).of(BLOB, map.slots(REGION, BLOB), sound, false);
  }

  private State of(List<Slot> some, List<Slot> more) {
    return of(Stream.concat(some.stream(), more.stream()).toList());
  }

  @Test
  void eachLostShardCounts() {
    assertEquals(State.WHOLE, of(shards("5+4", "aaabbbccc")));
    assertEquals(State.DEGRADED, of(shards("5+4", "aaabbbcc-")));
    assertEquals(State.DEGRADED, of(shards("5+4", "---bbbccc")));
    assertEquals(State.AT_RISK, of(shards("5+4", "----bbccc")));
    assertEquals(State.LOST, of(shards("5+4", "-----bccc")));
    assertEquals(State.LOST, of(List.of()));
    assertEquals(
        State.UNAVAILABLE,
        new BlobVerdict(map, REGION)
            .of(BLOB, map.slots(REGION, BLOB), shards("5+4", "aaab"), true));
  }

  @Test
  void holdersOfOneShardAndShardsOfTwoCodesDoNotAddUp() {
    assertEquals(State.LOST, of(shards("5+4", "aaab"), shards("5+4", "ddde")));
    assertEquals(State.LOST, of(shards("5+4", "aaab"), shards("4+2", "---bcc")));
    assertEquals(State.AT_RISK, of(shards("5+4", "aaabb"), copies("a")));
  }

  @Test
  void fullRedundancyInAnotherPlaceOrFormIsOnlyMoving() {
    assertEquals(State.MOVING, of(shards("5+4", "dddbbbccc")));
    assertEquals(State.MOVING, of(copies("abc")));
    assertEquals(State.MOVING, of(copies("dec"), shards("5+4", "aaa")));
    assertEquals(State.MOVING, of(shards("4+2", "aabbcc")));
    assertEquals(State.WHOLE, of(shards("5+4", "dddaaa"), shards("5+4", "aaabbbccc")));
    assertEquals(State.DEGRADED, of(copies("ab")));
    assertEquals(State.DEGRADED, of(shards("4+2", "aabbc")));
  }

  @Test
  void piecesThatShareANodeOrZoneAreMisplaced() {
    assertEquals(State.MISPLACED, of(copies("aaa")));
    assertEquals(State.MISPLACED, of(shards("4+2", "aaaaaa")));
    assertEquals(State.MISPLACED, of(shards("5+4", "aaabbbddd")));
  }

  @Test
  void aStandaloneNodeCountsItsDrives() {
    map = map("a", "aaa", "4+2", "aaaaaa");
    assertEquals(State.WHOLE, of(shards("4+2", "aaaaaa")));
    assertEquals(State.AT_RISK, of(shards("4+2", "a-aa-a")));
    assertEquals(State.MOVING, of(copies("aaa")));
    assertEquals(State.DEGRADED, of(shards("2+1", "aaa")), "complete, but in a weaker code");
    assertEquals(State.DEGRADED, of(copies("aa")));
    assertEquals(State.AT_RISK, of(copies("a")));
  }
}
