package coffer.node.storage.write;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.piece.PlacedPiece;
import coffer.node.storage.quorum.Quorum;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The nodes that get the shards of a new blob.
 *
 * @param shards without those that have no place now
 * @param spares the other nodes of the scope, to which a restart could go
 */
record ShardPlan(Code code, List<PlacedPiece> shards, List<Member> spares, Quorum quorum) {

  /**
   * The slots of the layout, with a spare node for each that is away. The quorum follows from the
   * members alone, so that no layout can weaken it.
   *
   * @param blobId of a blob that is to be coded
   * @param room how many shards of the blob a node can take now; 0 if it is away
   * @return empty if the quorum is out of reach
   */
  static Optional<ShardPlan> of(
      ClusterMap map, Scope scope, String blobId, int spare, ToIntFunction<Member> room) {
    var copies = Placement.plan(scope, blobId, map.members());
    var ranked = Stream.concat(copies.targets().stream(), copies.spares().stream()).toList();
    var taken = new HashMap<String, Integer>();
    var shards = new ArrayList<PlacedPiece>();
    var unplaced = new ArrayList<Slot>();
    for (var slot : map.slots(scope, blobId)) {
      var node = map.member(slot.nodeId()).filter(ranked::contains);
      if (node.isPresent()
          && taken.merge(slot.nodeId(), 1, Integer::sum) <= room.applyAsInt(node.get())) {
        shards.add(new PlacedPiece(node.get(), slot.piece()));
      } else {
        unplaced.add(slot);
      }
    }
    for (var slot : unplaced) {
      var spares =
          ranked.stream()
              .filter(node -> !taken.containsKey(node.nodeId()) && room.applyAsInt(node) > 0)
              .filter(node -> !map.out().contains(node.nodeId()));
      // In the zone with the fewest shards, which is usually that of the slot.
      var standIn = spares.min(Comparator.comparingLong(node -> inZone(shards, node.zone())));
      if (standIn.isPresent()) {
        taken.put(standIn.get().nodeId(), 1);
        shards.add(new PlacedPiece(standIn.get(), slot.piece()));
      }
    }
    var code = map.code(scope).orElseThrow();
    var quorum = new Quorum(code.data(), Quorum.Domain.of(copies), spare, code.width());
    var others = ranked.stream().filter(node -> shards.stream().noneMatch(on -> on.isOn(node)));
    return quorum.holds(shards.stream().map(PlacedPiece::node).toList())
        ? Optional.of(new ShardPlan(code, shards, others.toList(), quorum))
        : Optional.empty();
  }

  private static long inZone(List<PlacedPiece> shards, String zone) {
    return shards.stream().filter(shard -> shard.node().zone().equals(zone)).count();
  }
}
