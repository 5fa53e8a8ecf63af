package coffer.node.cluster.tolerance;

import coffer.node.cluster.report.DriveCapacity;
import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.report.Reports;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.planner.Outlook;
import coffer.node.planner.Topology;
import coffer.node.storage.BlobStore;
import java.util.ArrayList;
import java.util.Optional;

/** The room that is left for objects in a scope. Pure. */
final class ScopeRoom {
  private ScopeRoom() {}

  /**
   * The bytes of large objects that still fit into a scope, in the form in which they would be
   * written now; empty if a node has not told.
   */
  static Optional<Long> freeBytes(Scope scope, Reports reports) {
    var nodes = new ArrayList<Topology.Node>();
    for (var node : scope.among(reports.whose(_ -> true))) {
      var drives = reports.drives(node.nodeId());
      if (drives.isEmpty()) {
        return Optional.empty();
      }
      var working = drives.stream().filter(DriveReport::stays).toList();
      var rooms = working.stream().map(drive -> DriveCapacity.room(drive, working)).toList();
      nodes.add(
          new Topology.Node(
              node.nodeId(), node.zone(), rooms, 0, drives.size(), Topology.State.SERVING));
    }
    var layout = reports.map().layout(scope);
    if (layout.isEmpty() || nodes.isEmpty()) {
      // The hash gives all nodes the same share.
      return nodes.stream()
          .map(Topology.Node::capacityBytes)
          .min(Long::compare)
          .map(least -> least * nodes.size() / Math.min(Placement.COPIES, nodes.size()));
    }
    var shards = layout.get().shards().filter(new SlotMargins(scope, reports)::takes);
    var topology = new Topology(nodes);
    long free = room(layout.get(), shards, topology);
    return Optional.of(free > 0 ? free : room(layout.get(), Optional.empty(), topology));
  }

  /** The room for blobs that are written as these shards, or else as copies. */
  private static long room(Layout layout, Optional<Layout.Shards> shards, Topology topology) {
    long free =
        Outlook.usableBytes(new Layout(layout.version(), layout.copies(), shards), topology);
    // The planner takes a full drive to have one byte.
    return free < BlobStore.CHUNK_BYTES ? 0 : free;
  }
}
