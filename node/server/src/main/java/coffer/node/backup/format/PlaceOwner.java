package coffer.node.backup.format;

import coffer.node.backup.place.BackupPlace;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * The file {@code coffer-backups}, which says that a place has backups, in which version, and of
 * which cluster: three lines.
 */
public final class PlaceOwner {
  static final String FILE = "coffer-backups";
  private static final String VERSION = "version=1";

  private PlaceOwner() {}

  /** Checks that the place is the cluster's; an empty one becomes it. */
  public static void require(BackupPlace place, String cluster) throws IOException {
    try {
      var owner = owner(place);
      if (!owner.equals(cluster)) {
        throw new IOException(
            place + " has the backups of cluster " + owner + ", not of " + cluster);
      }
    } catch (FileNotFoundException unused) {
      var text = "Backups of a Coffer cluster\n" + VERSION + "\ncluster=" + cluster + "\n";
      place.write(FILE, text.getBytes(StandardCharsets.UTF_8));
    }
  }

  /**
   * Returns the cluster that the place belongs to.
   *
   * @throws FileNotFoundException when it has no backups
   */
  public static String owner(BackupPlace place) throws IOException {
    String[] lines;
    try (var in = place.read(FILE)) {
      lines = new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n", -1);
    }
    if (lines.length < 3 || !lines[2].startsWith("cluster=")) {
      throw new IOException(FILE + " in " + place + " is damaged");
    }
    if (!lines[1].equals(VERSION)) {
      throw new IOException(place + " has backups of a later release (" + lines[1] + ")");
    }
    return lines[2].substring("cluster=".length());
  }
}
