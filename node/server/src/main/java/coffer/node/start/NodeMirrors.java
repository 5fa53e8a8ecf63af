package coffer.node.start;

import coffer.node.folder.mirror.MirrorDrive;
import coffer.node.folder.mirror.MirrorDrive.Use;
import coffer.node.folder.mirror.Mirrors;
import coffer.node.index.IndexNode;
import coffer.node.index.checkpoint.MirroredGroup;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.Drives;
import java.util.Comparator;
import java.util.List;

/** The start of a standalone node's {@link Mirrors}. */
final class NodeMirrors {
  private NodeMirrors() {}

  /** Blocks. */
  static Mirrors start(LockedFolder folder, IndexNode index, Drives drives) {
    var mirrors =
        Mirrors.start(
            folder.home(),
            new Mirrors.Source(
                index.replicas().stream()
                    .map(replica -> new MirroredGroup(replica.log(), replica.rows()))
                    .toList(),
                index.backup().unbound(),
                () -> inOrderOfChoice(drives),
                () -> wanted(index, drives),
                folder.run()::restartFromMirror),
            folder.run().workers());
    drives.onChange(mirrors::wake);
    mirrors.wake();
    return mirrors;
  }

  private static List<MirrorDrive> inOrderOfChoice(Drives drives) {
    return drives.status().stream()
        .sorted(Comparator.comparing(drive -> drive.state() == DriveStatus.State.FULL))
        .map(NodeMirrors::drive)
        .toList();
  }

  /** A drain of the data folder moves only its blobs. */
  static MirrorDrive drive(DriveStatus drive) {
    Use use;
    if (drive.state().isFault()) {
      use = Use.OUT;
    } else if (!drive.leaving() || drive.dataFolder()) {
      use = Use.SERVING;
    } else {
      use = drive.state() == DriveStatus.State.DRAINED ? Use.DRAINED : Use.LEAVING;
    }
    return new MirrorDrive(drive.path(), drive.dataFolder(), use);
  }

  /**
   * As many as the layout has further copies. The layout follows the drives with a delay, and a key
   * service may have none, so the usual number for the drives is the least.
   */
  private static int wanted(IndexNode index, Drives drives) {
    int count =
        (int)
            drives.status().stream()
                .filter(drive -> drive.dataFolder() || !drive.leaving())
                .count();
    int usual = count >= 12 ? 3 : count >= 4 ? 2 : 1;
    int copies =
        index.view().map().layout(new Scope.Region()).map(of -> of.copies().width()).orElse(0);
    return Math.min(count - 1, Math.max(usual, copies - 1));
  }
}
