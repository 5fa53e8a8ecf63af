package coffer.node.cluster.status;

import coffer.node.peer.Member;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.drive.DriveStatus;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the blobs of a scope survive that no census has looked at: the whole ones, and new ones.
 * Pure.
 */
final class SlotMargins {
  private static final String ANY_BLOB = "01" + "0".repeat(30);

  private final Scope scope;
  private final Reports reports;
  private final Map<String, String> zones;

  SlotMargins(Scope scope, Reports reports) {
    this.scope = scope;
    this.reports = reports;
    zones = reports.members().stream().collect(Collectors.toMap(Member::nodeId, Member::zone));
  }

  /** With a piece in every slot. */
  Margin planned() {
    return within(_ -> Code.WIDTH_MAX);
  }

  /** Without the slots whose nodes or drives are away. */
  Margin reachable() {
    return within(stayingDrives());
  }

  /**
   * Whether enough slots are within reach for all new large blobs to be written as these shards.
   */
  boolean takes(Layout.Shards shards) {
    var drives = stayingDrives();
    return shards.table().spreads().stream()
        .allMatch(spread -> isQuorum(spread.within(drives), spread.slots(), shards.code()));
  }

  private ToIntFunction<String> stayingDrives() {
    var drives = new HashMap<String, Integer>();
    return node -> drives.computeIfAbsent(node, id -> reports.drives(id, DriveReport::stays));
  }

  private Margin within(ToIntFunction<String> drives) {
    var layout = reports.map().layout(scope);
    if (layout.isEmpty()) {
      // The hash spreads all blobs over as many nodes and zones.
      return of(
          reports.map().copies(scope, ANY_BLOB).stream()
              .collect(Collectors.toMap(Slot::nodeId, _ -> 1)),
          1);
    }
    var margin = Margin.UNLIMITED;
    for (var spread : layout.get().copies().spreads()) {
      margin = margin.and(of(spread.within(drives), 1));
    }
    for (var shards : layout.get().shards().stream().toList()) {
      for (var spread : shards.table().spreads()) {
        var held = spread.within(drives);
        if (isQuorum(held, spread.slots(), shards.code())) {
          margin = margin.and(of(held, shards.code().data()));
        }
      }
    }
    return margin;
  }

  /** Without a quorum for shards, new blobs are written as copies. */
  private boolean isQuorum(Map<String, Integer> held, Map<String, Integer> slots, Code code) {
    if (held.equals(slots)) {
      return true;
    }
    var left = of(held, code.data());
    var all = of(slots, code.data());
    return left.pieces() > 0
        && left.nodes() >= Math.min(1, all.nodes())
        && left.zones() >= Math.min(1, all.zones());
  }

  Margin of(Map<String, Integer> held, int needed) {
    return Margin.of(held, needed, node -> zones.getOrDefault(node, node));
  }

  /** The nodes that answer, and have fewer drives with room than slots for one blob. */
  Stream<Member> shortOfDrives() {
    var slots = new HashMap<String, Integer>();
    reports.map().layout(scope).stream()
        .flatMap(
            layout ->
                Stream.concat(
                    Stream.of(layout.copies()), layout.shards().map(Layout.Shards::table).stream()))
        .flatMap(table -> table.spreads().stream())
        .forEach(
            spread -> spread.slots().forEach((node, count) -> slots.merge(node, count, Math::max)));
    return scope.among(reports.whose(_ -> true)).stream()
        .filter(
            node ->
                reports.drives(node.nodeId(), drive -> drive.is(DriveStatus.State.SERVING))
                    < slots.getOrDefault(node.nodeId(), slots.isEmpty() ? 1 : 0));
  }
}
