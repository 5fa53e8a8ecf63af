package coffer.node.importer.hidden;

import coffer.node.client.listing.Listing.History;
import java.util.List;

/**
 * The keys of a bucket that its listings leave out. MinIO stores each key as a folder, and no
 * listing looks into the folder of a key: while {@code a} has a version or a delete marker, {@code
 * a/b} can be read, but is not listed, whatever the prefix and the delimiter.
 *
 * @param isComplete false if there may be others
 */
public record HiddenKeys(List<History> found, boolean isComplete) {
  public static final HiddenKeys NONE = new HiddenKeys(List.of(), true);
  static final HiddenKeys UNKNOWN = new HiddenKeys(List.of(), false);
}
