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
 * </pre>
 */
public final class Digests {
  private Digests() {}

  /** Prints the contents; the only argument is the data folder. */
  public static void main(String[] arguments) {
    print(Path.of(arguments[0]), System.out);
  }

  static void print(Path data, PrintStream out) {
    for (var group : new String[] {"region", "zone"}) {
      var folder = data.resolve("index").resolve(group);
      if (Files.isDirectory(folder)) {
        var rows = RowContents.visit(folder, blob -> out.println("refers " + group + " " + blob));
        out.println("rows " + group + " " + rows.applied() + " " + rows.digest());
      }
    }
    BlobContents.visit(
        data.resolve("chunks"),
        (id, blob) -> out.println("run " + id + " " + blob.chunks() + " " + blob.digest()));
    out.flush();
  }
}
