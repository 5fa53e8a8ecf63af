package coffer.node.importer.hidden;

import coffer.node.client.listing.Listing.History;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The keys of a bucket that its listings leave out. MinIO stores each key as a folder, and no
 * listing looks into the folder of a key: while {@code a} has a version or a delete marker, {@code
 * a/b} can be read, but is not listed, whatever the prefix and the delimiter. Nor is a key whose
 * {@code xl.meta} is damaged.
 *
 * @param found a key without versions is a damaged one
 * @param isComplete false if there may be others
 */
public record HiddenKeys(List<History> found, boolean isComplete) {
  private static final Comparator<History> BY_KEY = Comparator.comparing(History::key);

  public static final HiddenKeys NONE = new HiddenKeys(List.of(), true);
  static final HiddenKeys UNKNOWN = new HiddenKeys(List.of(), false);

  public HiddenKeys {
    found = found.stream().sorted(BY_KEY).toList();
  }

  /** The keys that can be copied. */
  public List<History> readable() {
    return found.stream().filter(key -> !key.versions().isEmpty()).toList();
  }

  /** Whether the key is on MinIO's drives, even if MinIO answers that it has no such key. */
  public boolean isDamaged(String key) {
    int at = Collections.binarySearch(found, History.none(key), BY_KEY);
    return at >= 0 && found.get(at).versions().isEmpty();
  }
}
