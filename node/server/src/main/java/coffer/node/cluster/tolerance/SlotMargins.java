package coffer.node.cluster.tolerance;

import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.report.Reports;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.peer.placement.SlotTable;
import coffer.node.peer.placement.TableMargin;
import coffer.node.storage.drive.DriveStatus;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the blobs of a scope survive that no census has looked at: the whole ones, and new ones.
 * Pure.
 */
public final class SlotMargins {
  private static final String ANY_BLOB = "01" + "0".repeat(30);

  private final Scope scope;
  private final Reports reports;
  private final Map<String, String> zones;

  public SlotMargins(Scope scope, Reports reports) {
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
    return shards
        .table()
        .find(inReach(shards.table(), Optional.of(shards.code()), stayingDrives()))
        .unwritable()
        .isEmpty();
  }

  private ToIntFunction<String> stayingDrives() {
    return node -> reports.drives(node, DriveReport::stays);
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
    var copies = layout.get().copies();
    var margin = copies.find(inReach(copies, Optional.empty(), drives)).writable();
    return layout
        .get()
        .shards()
        .map(
            shards ->
                shards.table().find(inReach(shards.table(), Optional.of(shards.code()), drives)))
        .map(coded -> margin.and(coded.writable()))
        .orElse(margin);
  }

  private TableMargin inReach(SlotTable table, Optional<Code> code, ToIntFunction<String> drives) {
    var usable = new HashMap<>(table.find(new MostSlots()));
    usable.replaceAll((node, slots) -> Math.min(slots, drives.applyAsInt(node)));
    return new TableMargin(code, usable, zones);
  }

  /** By node, the most slots that it has for one blob. */
  private record MostSlots() implements SlotTable.Question<Map<String, Integer>> {
    @Override
    public Map<String, Integer> answer(SlotTable table) {
      var most = new HashMap<String, Integer>();
      for (var spread : table.spreads()) {
        spread.slots().forEach((node, count) -> most.merge(node, count, Math::max));
      }
      return Map.copyOf(most);
    }
  }

  Margin of(Map<String, Integer> held, int needed) {
    return Margin.of(held, needed, node -> zones.getOrDefault(node, node));
  }

  /** The nodes that answer, and have fewer drives with room than slots for one blob. */
  public Stream<Member> shortOfDrives() {
    var slots = new HashMap<String, Integer>();
    reports.map().layout(scope).stream()
        .flatMap(
            layout ->
                Stream.concat(
                    Stream.of(layout.copies()), layout.shards().map(Layout.Shards::table).stream()))
        .map(table -> table.find(new MostSlots()))
        .forEach(most -> most.forEach((node, count) -> slots.merge(node, count, Math::max)));
    return scope.among(reports.whose(_ -> true)).stream()
        .filter(
            node ->
                reports.drives(node.nodeId(), drive -> drive.is(DriveStatus.State.SERVING))
                    < slots.getOrDefault(node.nodeId(), slots.isEmpty() ? 1 : 0));
  }
}
