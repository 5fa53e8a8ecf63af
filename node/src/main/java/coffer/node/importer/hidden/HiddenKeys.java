package coffer.node.importer.hidden;

import coffer.node.client.listing.Listing.History;
import java.util.List;
import java.util.Set;

/**
 * The keys of a bucket that its listings leave out. MinIO stores each key as a folder, and no
 * listing looks into the folder of a key: while {@code a} has a version or a delete marker, {@code
 * a/b} can be read, but is not listed, whatever the prefix and the delimiter. Nor is a key whose
 * {@code xl.meta} is damaged.
 *
 * @param traces the paths on MinIO's drives at which keys may have been lost
 * @param isComplete false if there may be other keys, or some are damaged
 */
public record HiddenKeys(List<History> readable, Set<String> traces, boolean isComplete) {
  public static final HiddenKeys NONE = new HiddenKeys(List.of(), Set.of(), true);
  static final HiddenKeys UNKNOWN = new HiddenKeys(List.of(), Set.of(), false);

  public HiddenKeys {
    traces = Set.copyOf(traces);
  }

  /** Whether MinIO's drives have remains of the key, even if MinIO answers that it has none. */
  public boolean hasTraceOf(String key) {
    var path = DriveFiles.pathOf(key);
    for (int end = path.length(); end > 0; end = path.lastIndexOf('/', end - 1)) {
      if (traces.contains(path.substring(0, end))) {
        return true;
      }
    }
    return false;
  }
}
