package coffer.node.storage.simulation;

import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import coffer.node.planner.Promises;
import coffer.node.planner.Topology.State;
import coffer.node.storage.simulation.Fleet.Blob;
import coffer.node.storage.simulation.Fleet.Drive;
import coffer.node.storage.simulation.Fleet.Piece;
import coffer.node.storage.simulation.Fleet.Server;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Watches a simulation and throws AssertionError. It uses none of the decisions that it checks. */
final class Checker {
  private static final double IMBALANCE_MAX = 0.05;
  private static final double MOVEMENT_MAX = 1.2;

  private final Fleet fleet;
  private Map<Server, Double> ideal = Map.of();
  private double stored;
  private double leastMoved;
  private double moved;
  private double unavoidable;
  private double written;
  private double imbalance;
  private int layouts;
  private int rests;

  /**
   * @param rests how often repair had nothing to do and the balance was measured
   * @param imbalance the largest deviation of a server's bytes from its ideal share
   * @param ofDrives the same in the end for the drives of each size together, as one drive has too
   *     few pieces
   * @param moved bytes of the slots that layouts gave to other servers, over the minimum
   * @param written bytes that were rebuilt or moved, over that minimum, the bytes of failed drives
   *     and the shares of new ones
   */
  record Figures(
      int layouts, int rests, double imbalance, double ofDrives, double moved, double written) {
    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "%d layouts, at rest %d times, imbalance %.1f %% (drives %.1f %%), moved %.3f and written"
              + " %.3f times the minimum",
          layouts,
          rests,
          imbalance * 100,
          ofDrives * 100,
          moved,
          written);
    }
  }

  Checker(Fleet fleet) {
    this.fleet = fleet;
  }

  /**
   * After each decision of the planner, also one that changes nothing. The minimum of movement is
   * the growth of the ideal shares; a server that returns still has its data.
   */
  void planned(Layout layout, Set<String> returning) {
    var before = ideal;
    ideal = idealShares(layout.shards().orElseThrow().code().width());
    stored = before.isEmpty() ? storedBytes(layout) : stored;
    ideal.forEach(
        (server, share) -> {
          if (!before.isEmpty() && !returning.contains(server.id)) {
            leastMoved += Math.max(0, share - before.getOrDefault(server, 0.0)) * stored;
          }
        });
  }

  void changed(Layout old, Layout next, Collection<Blob> affected) {
    layouts++;
    Promises.check(next, fleet.topology());
    for (var blob : affected) {
      var before = old.slotsOf(blob.id);
      for (var slot : next.slotsOf(blob.id)) {
        moved += before.contains(slot) || blob.has(slot) ? 0 : (double) blob.bytesOf(slot.piece());
      }
    }
  }

  void goingOut(Server server) {
    require(!server.up && !server.inMaintenance, server.id + " is out without cause");
    require(
        fleet.servers().stream().anyMatch(other -> other.up && other.zone.equals(server.zone)),
        server.id + " is out while its zone is away");
  }

  /**
   * @param bytes those that must be rebuilt although no share changes
   */
  void destroyed(List<Blob> blobs, long bytes) {
    unavoidable += (double) bytes;
    blobs.forEach(blob -> require(isReadable(blob, _ -> true), "lost " + blob.id));
  }

  void building(Blob blob, PieceId piece) {
    written += (double) blob.bytesOf(piece);
    require(
        isReadable(blob, one -> one.server().up)
            || blob.pieces.stream()
                .anyMatch(one -> one.server().up && one.slot().piece().equals(piece)),
        "built a piece from nothing");
  }

  void deleting(Blob blob, Piece piece, List<Slot> slots) {
    require(
        distinct(blob, other -> other != piece)
            >= Math.min(slots.size(), distinct(blob, _ -> true)),
        "deleted a piece that was needed");
  }

  void movedBetweenDrives(long bytes) {
    written += (double) bytes;
  }

  void filled(Server server, Drive added) {
    unavoidable +=
        (double) server.usedBytes() * (double) added.bytes / (double) server.configuredBytes();
  }

  /** When all servers are up or out, and repair has nothing more to do. */
  void atRest() {
    rests++;
    ideal.forEach(
        (server, share) -> {
          // One with a failed drive is meant to keep what it has, whatever happens to the others.
          if (server.working().size() == server.drives.size()) {
            double off = (double) server.usedBytes() / stored / share - 1;
            imbalance = Math.max(imbalance, Math.abs(off));
            require(imbalance <= IMBALANCE_MAX, "unbalanced: " + server.id + " is off by " + off);
          }
        });
  }

  /** Whether these blobs have their full redundancy, and nothing else. */
  void settled(Layout layout, Collection<Blob> blobs) {
    for (var blob : blobs) {
      var slots = new HashSet<Slot>();
      var drives = new HashSet<Drive>();
      for (var piece : blob.pieces) {
        if (piece.server().up) {
          slots.add(piece.slot());
          require(drives.add(piece.drive()), "two pieces on one drive");
        }
      }
      var wanted = layout.slotsOf(blob.id);
      // Too many servers may have gone out at once. It is not lost, or destroyed() would object.
      if (!slots.equals(Set.copyOf(wanted)) && isReadable(blob, piece -> piece.server().up)) {
        var lacking = wanted.stream().filter(slot -> !slots.contains(slot)).toList();
        wanted.forEach(slots::remove);
        throw new AssertionError("not repaired: lacks " + lacking + ", surplus " + slots);
      }
    }
  }

  Figures finish() {
    var figures =
        new Figures(
            layouts,
            rests,
            imbalance,
            imbalanceOfDrives(),
            moved / leastMoved,
            written / (leastMoved + unavoidable));
    require(Math.max(figures.moved, figures.written) <= MOVEMENT_MAX, "moved too much: " + figures);
    require(figures.ofDrives <= IMBALANCE_MAX, "unbalanced drives: " + figures);
    return figures;
  }

  private double imbalanceOfDrives() {
    var used = new HashMap<Long, Double>();
    var fair = new HashMap<Long, Double>();
    for (var server : fleet.servers()) {
      double fill = (double) server.usedBytes() / (double) server.configuredBytes();
      for (var drive : server.drives) {
        used.merge(drive.bytes, (double) drive.usedBytes, Double::sum);
        fair.merge(drive.bytes, fill * (double) drive.bytes, Double::sum);
      }
    }
    return used.entrySet().stream()
        .mapToDouble(size -> Math.abs(size.getValue() / fair.getOrDefault(size.getKey(), 0.0) - 1))
        .max()
        .orElseThrow();
  }

  private double storedBytes(Layout layout) {
    var code = layout.shards().orElseThrow().code();
    double perShard = (double) code.width() / code.data();
    return fleet.blobs.stream()
        .mapToDouble(
            blob ->
                (double) blob.bytes
                    * (PieceId.isCodable(blob.id) ? perShard : layout.copies().width()))
        .sum();
  }

  /** By configured capacity, where no zone has more of a partition than an even spread needs. */
  private Map<Server, Double> idealShares(int width) {
    var serving = fleet.servers().stream().filter(one -> one.state == State.SERVING).toList();
    var zones =
        serving.stream()
            .collect(
                Collectors.groupingBy(
                    one -> one.zone,
                    Collectors.summingDouble(one -> (double) one.configuredBytes())));
    double zoneMax = (double) Math.ceilDiv(width, zones.size()) / width;
    double capacityLeft = zones.values().stream().mapToDouble(bytes -> bytes).sum();
    double left = 1;
    var perByte = new HashMap<String, Double>();
    for (var zone :
        zones.entrySet().stream()
            .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
            .toList()) {
      double share = Math.min(zoneMax, left * zone.getValue() / capacityLeft);
      perByte.put(zone.getKey(), share / zone.getValue());
      left -= share;
      capacityLeft -= zone.getValue();
    }
    return serving.stream()
        .collect(
            Collectors.toMap(
                one -> one,
                one -> (double) one.configuredBytes() * perByte.getOrDefault(one.zone, 0.0)));
  }

  private static boolean isReadable(Blob blob, Predicate<Piece> counted) {
    return !blob.pieces.isEmpty()
        && distinct(blob, counted)
            >= (blob.pieces.getFirst().slot().piece() instanceof PieceId.Shard shard
                ? shard.code().data()
                : 1);
  }

  /** The number of copies, or of different shards. */
  private static long distinct(Blob blob, Predicate<Piece> counted) {
    var pieces = blob.pieces.stream().filter(counted).map(one -> one.slot().piece());
    return PieceId.isCodable(blob.id) ? pieces.distinct().count() : pieces.count();
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new AssertionError(otherwise);
    }
  }
}
