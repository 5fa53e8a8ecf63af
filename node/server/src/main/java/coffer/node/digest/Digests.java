package coffer.node.digest;

import coffer.kms.rootkey.RootKeys;
import coffer.node.cluster.rotation.FolderBinding;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.folder.mirror.Home;
import coffer.node.index.RowContents;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.disk.BlobContents;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The contents of a stopped node's data folder as text, to compare replicas between nodes:
 *
 * <pre>
 * rows GROUP APPLIED SHA256    all rows of an index group: region, objects or zone
 * refers GROUP BLOB            a blob that an object or upload refers to
 * run BLOB CHUNKS SHA256       a local replica; 0 chunks if incomplete
 * run SHARD CELLS SHA256 FOLD  a shard; see {@link BlobContents}
 * drive NUMBER                 the lines after it are of a further drive, from 2
 * </pre>
 *
 * <p>The rows need the root key, which it finds as a node does, by the variables of its
 * environment.
 */
public final class Digests {
  private Digests() {}

  /** Prints the contents; the arguments are the data folder and any further drives. */
  public static void main(String[] arguments) {
    print(Stream.of(arguments).map(Path::of).toList(), System.out);
  }

  /** As {@link #main}. */
  public static void print(List<Path> drives, PrintStream out) {
    printRows(home(drives), out);
    printPieces(drives.getFirst(), out);
    for (int at = 1; at < drives.size(); at++) {
      out.println("drive " + (at + 1));
      printPieces(drives.get(at), out);
    }
  }

  /** The folder that the node ran from. The others have the latest writes only in their logs. */
  private static NodeConfiguration home(List<Path> drives) {
    var paths = drives.stream().map(drive -> drive.toAbsolutePath().toString()).toList();
    var options = NodeOptions.ofFolder(paths.getFirst(), null, paths.subList(1, paths.size()));
    return Home.find(NodeConfiguration.of(options, System.getenv()));
  }

  private static void printRows(NodeConfiguration home, PrintStream out) {
    for (var group : List.of("region", GroupDirectory.OBJECTS, "zone")) {
      if (Files.isDirectory(home.data().resolve("index").resolve(group))) {
        var rows = rows(home, group, blob -> out.println("refers " + group + " " + blob));
        out.println("rows " + group + " " + rows.applied() + " " + rows.digest());
      }
    }
  }

  /**
   * As {@link RowContents#visit}, with the node's root key.
   *
   * @param name of the group's folder
   */
  public static RowContents rows(NodeConfiguration node, String name, Consumer<String> blobs) {
    var data = node.data();
    var group =
        name.equals("zone") ? new Scope.Zone(DataFolder.openUnlocked(data).zone()).id() : name;
    try (var rootKey = RootKeys.open(node.rootKey(), data)) {
      return RowContents.visit(
          data.resolve("index").resolve(name), group, new FolderBinding(rootKey, data), blobs);
    }
  }

  private static void printPieces(Path drive, PrintStream out) {
    BlobContents.visit(
        drive.resolve("chunks"),
        (id, blob) ->
            out.println(
                "run %s %s %s %s"
                    .formatted(id, blob.chunks(), blob.digest(), blob.fold())
                    .strip()));
    out.flush();
  }
}
