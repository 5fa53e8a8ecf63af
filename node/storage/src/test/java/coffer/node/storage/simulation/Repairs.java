package coffer.node.storage.simulation;

import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import coffer.node.planner.Topology.State;
import coffer.node.storage.drive.DriveChoice;
import coffer.node.storage.rebuild.Plan;
import coffer.node.storage.rebuild.Stock;
import coffer.node.storage.simulation.Fleet.Blob;
import coffer.node.storage.simulation.Fleet.Drive;
import coffer.node.storage.simulation.Fleet.Piece;
import coffer.node.storage.simulation.Fleet.Server;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes and deletes pieces as the servers would, each at a limited rate. */
final class Repairs {
  /** 500 MB/s. */
  private static final long BYTES_PER_HOUR = 1_800_000_000_000L;

  private final Fleet fleet;
  private final Decisions decisions;
  private final Checker checker;
  private final Set<Blob> due = new LinkedHashSet<>();

  /** Blobs for which nothing can be done until a server or drive changes. */
  private final Set<Blob> parked = new LinkedHashSet<>();

  private final Map<Server, Long> writtenThisHour = new HashMap<>();
  private final Map<Blob, Server> queuedAt = new HashMap<>();

  Repairs(Fleet fleet, Decisions decisions, Checker checker) {
    this.fleet = fleet;
    this.decisions = decisions;
    this.checker = checker;
  }

  void examine(Collection<Blob> blobs) {
    due.addAll(blobs);
    blobs.forEach(queuedAt::remove);
  }

  void retry() {
    due.addAll(parked);
    parked.clear();
  }

  boolean isBusy() {
    return !due.isEmpty();
  }

  /** A PUT in place of a blob, if all its servers are up. */
  void overwrite(Blob blob, Layout layout) {
    var slots = layout.slotsOf(blob.id);
    if (slots.stream().allMatch(slot -> fleet.server(slot.nodeId()).up)) {
      List.copyOf(blob.pieces).forEach(piece -> fleet.delete(blob, piece));
      slots.forEach(slot -> write(blob, slot, Set.of()));
    }
  }

  void workForAnHour(Layout layout) {
    writtenThisHour.replaceAll((_, bytes) -> Math.max(0, bytes - BYTES_PER_HOUR));
    for (var blob : List.copyOf(due)) {
      var awaited = queuedAt.get(blob);
      if (awaited != null && isOccupied(awaited)) {
        continue;
      }
      queuedAt.remove(blob);
      var slots = layout.slotsOf(blob.id);
      build(blob, slots, layout);
      deleteSurplus(blob, slots);
      if (!queuedAt.containsKey(blob)) {
        due.remove(blob);
        if (blob.pieces.size() != slots.size() || !slots.stream().allMatch(blob::has)) {
          parked.add(blob);
        }
      }
    }
  }

  private boolean isOccupied(Server server) {
    return writtenThisHour.getOrDefault(server, 0L) >= BYTES_PER_HOUR;
  }

  private void build(Blob blob, List<Slot> slots, Layout layout) {
    var lacking = slots.stream().filter(slot -> !blob.has(slot)).toList();
    for (var id : lacking.stream().map(Slot::nodeId).distinct().toList()) {
      var server = fleet.server(id);
      if (isOccupied(server)) {
        queuedAt.put(blob, server);
      } else if (server.up) {
        var pieces = lacking.stream().filter(slot -> slot.nodeId().equals(id)).map(Slot::piece);
        var facts =
            new Plan.Facts(id, pieces.toList(), slots, layout.copiesOf(blob.id), stock(blob));
        var room =
            new Plan.Room(
                this::drivesOf, piece -> vacant(blob, server, piece, facts.surplus()).size());
        for (var piece : decisions.build(facts, room)) {
          checker.building(blob, piece);
          write(blob, new Slot(piece, id), facts.surplus());
          writtenThisHour.merge(server, blob.bytesOf(piece), Long::sum);
        }
      }
    }
  }

  private void deleteSurplus(Blob blob, List<Slot> slots) {
    for (var piece : List.copyOf(blob.pieces)) {
      var server = piece.server();
      if (server.up && server.state != State.OUT && !slots.contains(piece.slot())) {
        var stock = stock(blob);
        var confirmed = stock.held().stream().filter(slots::contains).collect(Collectors.toSet());
        if (decisions.mayGo(piece.slot().piece(), slots, confirmed, stock)) {
          checker.deleting(blob, piece, slots);
          fleet.delete(blob, piece);
        }
      }
    }
  }

  private int drivesOf(String id) {
    return fleet.server(id).up ? fleet.server(id).working().size() : 0;
  }

  private static Stock stock(Blob blob) {
    return new Stock(blob.pieces.stream().filter(one -> one.server().up).map(Piece::slot).toList());
  }

  private void write(Blob blob, Slot slot, Set<PieceId> surplus) {
    var server = fleet.server(slot.nodeId());
    fleet.store(
        blob, new Piece(slot, server, vacant(blob, server, slot.piece(), surplus).getFirst()));
  }

  /** The drives that can take a piece, the best first. */
  private static List<Drive> vacant(Blob blob, Server server, PieceId piece, Set<PieceId> surplus) {
    var drives = new ArrayList<>(server.choice().targets(piece));
    for (var other : blob.pieces) {
      var id = other.slot().piece();
      if (other.server() == server && id.isSiblingOf(piece) && !surplus.contains(id)) {
        drives.remove(other.drive());
      }
    }
    return drives;
  }

  /** One pass over a server's pieces, which gives a new drive its share. */
  void fill(Server server, Drive added) {
    added.filling = true;
    for (var from : server.working()) {
      for (var blob : List.copyOf(from.blobs)) {
        for (var piece : blob.pieces.stream().filter(one -> one.drive() == from).toList()) {
          var id = piece.slot().piece();
          for (var to : server.choice().destinations(id, from, DriveChoice.Urge.NONE)) {
            if (!to.blobs.contains(blob)) {
              fleet.store(blob, new Piece(piece.slot(), server, to));
              fleet.delete(blob, piece);
              checker.movedBetweenDrives(blob.bytesOf(id));
              break;
            }
          }
        }
      }
    }
    added.filling = false;
    checker.filled(server, added);
  }
}
