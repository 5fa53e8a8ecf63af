package coffer.node.storage.write;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.piece.PlacedPiece;
import coffer.node.storage.quorum.Quorum;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The nodes that get the copies of a new blob. The quorum follows from the members alone, so that
 * no layout can weaken it.
 *
 * @param targets a node for each copy; one with several is listed several times
 * @param spares possible stand-ins, the best first
 */
record CopyPlan(List<Member> targets, List<Member> spares, Quorum quorum) {

  /**
   * By the layout, or by the hash if there is none or it is behind the members.
   *
   * @param spare see {@link MinRedundancy}
   */
  static CopyPlan of(ClusterMap map, Scope scope, String blobId, int spare) {
    var promised = Placement.plan(scope, blobId, map.members());
    var hashed = map.out().isEmpty() ? promised : Placement.plan(scope, blobId, map.placing());
    if (hashed.targets().size() < promised.acks() || hashed.ackZones() < promised.ackZones()) {
      hashed = promised;
    }
    var least = hashed.targets();
    var targets = laidOut(map, scope, blobId).filter(row -> spreads(row, least)).orElse(least);
    var spares = new ArrayList<>(least);
    spares.addAll(hashed.spares());
    targets.forEach(target -> spares.removeIf(node -> Placement.same(target, node)));
    return new CopyPlan(
        targets, spares, new Quorum(1, Quorum.Domain.of(promised), spare, targets.size()));
  }

  /** Empty also if a slot is on a node that is leaving or gone. */
  private static Optional<List<Member>> laidOut(ClusterMap map, Scope scope, String blobId) {
    if (map.layout(scope).isEmpty()) {
      return Optional.empty();
    }
    var slots = map.copies(scope, blobId);
    var row =
        slots.stream()
            .flatMap(slot -> map.member(slot.nodeId()).stream())
            .filter(node -> node.state() == Member.State.ACTIVE && scope.contains(node))
            .toList();
    return row.size() == slots.size() ? Optional.of(row) : Optional.empty();
  }

  /** Whether the row has as many nodes and zones as the other one. */
  private static boolean spreads(List<Member> row, List<Member> other) {
    return !row.isEmpty()
        && distinct(row, Member::nodeId) >= other.size()
        && distinct(row, Member::zone) >= distinct(other, Member::zone);
  }

  private static int distinct(List<Member> nodes, Function<Member, String> domain) {
    var domains = new HashSet<String>();
    nodes.forEach(node -> domains.add(domain.apply(node)));
    return domains.size();
  }

  /**
   * With stand-ins for the targets that are away. Those targets are tried anyway if the others make
   * no quorum, as when all stand-ins are in one zone. Those without a stand-in otherwise become the
   * spares: they may be back by the time another fails.
   */
  CopyPlan among(Predicate<Member> usable) {
    var left = new ArrayList<>(spares);
    left.removeIf(usable.negate());
    var chosen = new ArrayList<Member>();
    var away = new ArrayList<Member>();
    targets.forEach(target -> (usable.test(target) ? chosen : away).add(target));
    var omitted = new ArrayList<Member>();
    for (var target : away) {
      if (!left.isEmpty()) {
        var standIn = Placement.standIn(left, target, chosen);
        left.remove(standIn);
        chosen.add(standIn);
      } else if (!quorum.holds(chosen)) {
        chosen.add(target);
      } else {
        omitted.add(target);
      }
    }
    if (!quorum.holds(chosen)) {
      away.stream().filter(target -> !chosen.contains(target)).toList().forEach(chosen::add);
    }
    left.addAll(omitted);
    return new CopyPlan(chosen, left, quorum);
  }

  /** Without the further copies on a node for which it has no drives. */
  CopyPlan limited(Member node, int drives) {
    var kept = new ArrayList<Member>();
    var lowered = quorum;
    int there = 0;
    for (var target : targets) {
      if (Placement.same(target, node) && ++there > Math.max(1, drives)) {
        lowered = lowered.withoutDrive();
      } else {
        kept.add(target);
      }
    }
    return new CopyPlan(kept, spares, lowered);
  }

  /** The copies of a blob, numbered within each node. */
  List<PlacedPiece> pieces(String blobId) {
    var pieces = new ArrayList<PlacedPiece>();
    targets.forEach(node -> pieces.add(PlacedPiece.nextCopy(blobId, node, pieces)));
    return pieces;
  }
}
