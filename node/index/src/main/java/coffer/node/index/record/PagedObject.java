package coffer.node.index.record;

import coffer.kms.envelope.SealedKey;
import coffer.store.object.ObjectInfo;
import java.util.List;

/**
 * An object whose extents are read a page at a time, by {@link ExtentQuery}.
 *
 * @param tail the metadata without parts, and the last few extents, which are all that most readers
 *     of a log need
 * @param group the name of its extents
 * @param sealedKey the key in the object's row
 * @param count the number of its extents
 * @param numbers their part numbers; empty if these are 1 to {@code count}
 */
public record PagedObject(
    ObjectRecord tail, String group, SealedKey sealedKey, int count, List<Integer> numbers)
    implements FoundObject {
  /** An object with more extents than this is paged. */
  public static final int UNPAGED_MAX = 16;

  @Override
  public ObjectInfo info() {
    return tail.info();
  }
}
