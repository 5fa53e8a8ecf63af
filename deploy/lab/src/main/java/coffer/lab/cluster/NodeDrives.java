package coffer.lab.cluster;

import coffer.lab.cluster.NodeNetwork.Undo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The disks of all nodes, and what can happen to one of them. A node's first is {@code z1n1/}, with
 * its data folder. Each further one is {@code z1n1d2/disk/}, in a bay that can be moved while it is
 * mounted.
 */
public final class NodeDrives {
  private final Topology topology;
  private final Path folder;
  private final Map<DriveId, NodeDisk> disks = new LinkedHashMap<>();

  NodeDrives(Topology topology, Path folder) {
    this.topology = topology;
    this.folder = folder;
  }

  /**
   * @param mebibytes size of each; 0 for plain folders
   */
  void create(int mebibytes) throws IOException {
    for (var node : topology.nodes()) {
      for (var drive : topology.drivesOf(node)) {
        var mount = drive.number() == 1 ? bay(drive) : bay(drive).resolve("disk");
        disks.put(
            drive, mebibytes > 0 ? NodeDisk.mounted(mount, mebibytes) : NodeDisk.folder(mount));
      }
    }
  }

  private Path bay(DriveId drive) {
    return folder.resolve(drive.number() == 1 ? drive.node().name() : drive.toString());
  }

  public NodeDisk disk(DriveId drive) {
    var disk = disks.get(drive);
    if (disk == null) {
      throw new IllegalArgumentException("there is no drive " + drive);
    }
    return disk;
  }

  /** Returns a node's disks, that of its data folder first. */
  public List<NodeDisk> of(NodeId node) {
    return topology.drivesOf(node).stream().map(this::disk).toList();
  }

  /** Returns the folders that a node is given, its data folder first. */
  public List<Path> folders(NodeId node) {
    return of(node).stream().map(NodeDisk::data).toList();
  }

  /** Returns {@code --data} and {@code --drive} with the node's folders. */
  List<String> options(NodeId node) {
    return options(folders(node));
  }

  static List<String> options(List<Path> folders) {
    var words = new ArrayList<String>();
    folders.forEach(
        path -> words.addAll(List.of(words.isEmpty() ? "--data" : "--drive", path.toString())));
    return words;
  }

  boolean areBounded() {
    return disks.values().stream().allMatch(NodeDisk::bounded);
  }

  /**
   * Takes a drive's folder away until that is undone. Files that the node has open stay usable, as
   * after a lazy unmount.
   *
   * @param leavesMountPoint whether an empty folder takes its place
   */
  public Undo unplug(DriveId drive, boolean leavesMountPoint) throws IOException {
    var data = disk(drive).data();
    var aside = takeAway(data);
    if (leavesMountPoint) {
      Files.createDirectory(data);
    }
    return () -> {
      var written = filesIn(data);
      FolderTree.delete(data);
      Files.move(aside, data);
      if (!written.isEmpty()) {
        throw new WrongWriteException(drive + " was away, and its node wrote " + written);
      }
    };
  }

  /** Deletes all that a drive has, and leaves an empty folder. */
  public void erase(DriveId drive) throws IOException {
    var data = disk(drive).data();
    var aside = takeAway(data);
    Files.createDirectory(data);
    FolderTree.delete(aside);
  }

  private static Path takeAway(Path data) throws IOException {
    if (!Files.isDirectory(data)) {
      throw new IOException(data + " is away already");
    }
    return Files.move(data, data.resolveSibling("away-" + System.nanoTime()));
  }

  /** Puts each of two drives into the other's bay; neither may have a data folder. */
  public void swap(DriveId one, DriveId other) throws IOException {
    var aside = Files.move(bay(one), folder.resolve("swapped"));
    Files.move(bay(other), bay(one));
    Files.move(aside, bay(other));
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return List.of();
    }
    try (var files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).limit(5).toList();
    }
  }

  /** Thrown when a node has written to the place of a drive that was away. */
  public static final class WrongWriteException extends IOException {
    private static final long serialVersionUID = 1;

    WrongWriteException(String what) {
      super(what);
    }
  }

  void thaw() {
    disks.values().forEach(NodeDisk::thaw);
  }

  void close() {
    disks.values().forEach(NodeDisk::close);
  }
}
