package coffer.node.digest;

import coffer.node.index.RowContents;
import coffer.node.storage.disk.BlobContents;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The contents of a stopped node's data folder as text, to compare replicas between nodes:
 *
 * <pre>
 * rows GROUP APPLIED SHA256    all rows of an index group, region or zone
 * refers GROUP BLOB            a blob that an object or upload refers to
 * run BLOB CHUNKS SHA256       a local replica; 0 chunks if incomplete
 * run SHARD CELLS SHA256 FOLD  a shard; see {@link BlobContents}
 * drive NUMBER                 the lines after it are of a further drive, from 2
 * </pre>
 */
public final class Digests {
  private Digests() {}

  /** Prints the contents; the arguments are the data folder and any further drives. */
  public static void main(String[] arguments) {
    print(Path.of(arguments[0]), System.out);
    for (int at = 1; at < arguments.length; at++) {
      System.out.println("drive " + (at + 1));
      printPieces(Path.of(arguments[at]), System.out);
    }
  }

  static void print(Path data, PrintStream out) {
    for (var group : new String[] {"region", "zone"}) {
      var folder = data.resolve("index").resolve(group);
      if (Files.isDirectory(folder)) {
        var rows = RowContents.visit(folder, blob -> out.println("refers " + group + " " + blob));
        out.println("rows " + group + " " + rows.applied() + " " + rows.digest());
      }
    }
    printPieces(data, out);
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
