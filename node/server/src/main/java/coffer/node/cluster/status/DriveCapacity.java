package coffer.node.cluster.status;

import coffer.node.index.record.NodeCapacity;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.planner.Outlook;
import coffer.node.planner.Topology;
import coffer.node.storage.BlobStore;
import coffer.node.storage.disk.FreeSpace;
import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.DriveStatus.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The capacity of a node, from the state of its drives. Pure. */
public final class DriveCapacity {
  private DriveCapacity() {}

  public static NodeCapacity of(List<DriveStatus> drives) {
    return without("", drives);
  }

  /** As if the drive with this id were being drained. */
  public static NodeCapacity without(String driveId, List<DriveStatus> drives) {
    var all = drives.stream().map(DriveReport::of).toList();
    var staying =
        all.stream().filter(drive -> !drive.leaving() && !drive.id().equals(driveId)).toList();
    var working = staying.stream().filter(DriveReport::inService).toList();
    return new NodeCapacity(
        working.stream().map(drive -> drive.storedBytes() + room(drive, working)).toList(),
        all.stream().filter(DriveReport::inService).mapToLong(DriveReport::storedBytes).sum(),
        Math.max(1, staying.size()),
        !working.isEmpty() && working.stream().allMatch(drive -> drive.is(State.FULL)));
  }

  /** What pieces may still use of a drive. Folders on one file system share its free space. */
  static long room(DriveReport drive, List<DriveReport> working) {
    long sharing = working.stream().filter(other -> other.disk().equals(drive.disk())).count();
    return drive.is(State.FULL)
        ? 0
        : Math.max(0, drive.freeBytes() - FreeSpace.reserveOf(drive.bytes())) / sharing;
  }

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
      var rooms = working.stream().map(drive -> room(drive, working)).toList();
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
