package coffer.simulation.check;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Tolerance;
import coffer.node.storage.disk.Disk;
import coffer.node.storage.drive.Drives;
import coffer.simulation.cluster.SimulatedNode;
import coffer.simulation.jvm.Internals;
import coffer.simulation.scheduler.SimulatedProcess;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** The pieces that the drives of the running nodes hold, whatever the status says. */
record Inventory(List<Piece> pieces) {
  record Piece(PieceId id, String zone, String node, String drive) {
    @Override
    public String toString() {
      return id.text() + " on " + drive;
    }
  }

  static Inventory of(List<SimulatedNode> nodes) {
    return new Inventory(
        nodes.stream()
            .flatMap(node -> node.ask(process -> piecesOf(node, process)).stream())
            .toList());
  }

  private static List<Piece> piecesOf(SimulatedNode node, SimulatedProcess process) {
    Object set = Internals.get(process.get(Drives.class), "set");
    Collection<?> drives = Internals.call(Internals.method(set.getClass(), "readable", 0), set);
    var pieces = new ArrayList<Piece>();
    for (var drive : drives) {
      var device = node.host().deviceOf(Internals.get(drive, "store")).orElseThrow();
      for (var held :
          Internals.<Disk>get(drive, "disk").catalogue().inDiskOrder(Optional.empty(), 10_000)) {
        pieces.add(
            new Piece(
                PieceId.parse(held.blobId()), node.zone(), node.toString(), device.toString()));
      }
    }
    return pieces;
  }

  List<Piece> of(String blobId) {
    return pieces.stream().filter(piece -> piece.id().blobId().equals(blobId)).toList();
  }

  /** The blobs that some loss within this tolerance would make unreadable. */
  List<String> contradictions(Tolerance claimed, Map<String, Scope> blobs) {
    var found = new ArrayList<String>();
    blobs.forEach(
        (blobId, scope) -> {
          var held = of(blobId);
          if (!survives(held, Piece::drive, claimed.drives())
              || !survives(held, Piece::node, claimed.nodes())
              || (scope instanceof Scope.Region && !survives(held, Piece::zone, claimed.zones()))) {
            found.add(
                "the status tolerates " + claimed.text() + ", but " + blobId + " has only " + held);
          }
        });
    return found;
  }

  private static boolean survives(List<Piece> held, Function<Piece, String> domain, int losses) {
    return isReadable(held)
        && (losses == 0
            || held.stream()
                .map(domain)
                .distinct()
                .map(
                    lost ->
                        held.stream().filter(piece -> !domain.apply(piece).equals(lost)).toList())
                .allMatch(left -> survives(left, domain, losses - 1)));
  }

  private static boolean isReadable(List<Piece> held) {
    var shards = new HashMap<Code, Integer>();
    for (var id : held.stream().map(Piece::id).distinct().toList()) {
      if (!(id instanceof PieceId.Shard shard)
          || shards.merge(shard.code(), 1, Integer::sum) == shard.code().data()) {
        return true;
      }
    }
    return false;
  }

  /**
   * How the drives differ from a cluster at rest, in which each node has exactly the pieces of its
   * slots, and no drive has two pieces of a blob.
   *
   * @param wanted each piece's text and the name of its node, with a blank between them
   */
  List<String> differences(Set<String> wanted) {
    var found = new ArrayList<String>();
    var missing = new TreeSet<>(wanted);
    var occupied = new HashSet<String>();
    for (var piece : pieces) {
      if (!missing.remove(piece.id().text() + " " + piece.node())) {
        found.add(piece + " is not needed");
      } else if (!occupied.add(piece.id().blobId() + piece.drive())) {
        found.add(piece + " shares its drive with a sibling");
      }
    }
    missing.forEach(piece -> found.add(piece + " is missing"));
    return found;
  }
}
