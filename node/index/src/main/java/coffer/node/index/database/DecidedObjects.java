package coffer.node.index.database;

import coffer.node.index.row.CountedObject;
import coffer.node.index.row.IndexView;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The sizes of the objects that the decision of an entry has found, so that counting what the entry
 * replaces need not read them again. Filled by one thread, then published.
 *
 * @param entries number of entries written before the decision began
 */
record DecidedObjects(long entries, Map<ByteBuffer, Long> sizes) {
  /** The size of an object that is not there. */
  static final long ABSENT = -1;

  DecidedObjects(long entries) {
    this(entries, new HashMap<>());
  }

  /** Records what is looked up in a view. */
  IndexView over(IndexView view) {
    return view.lookingUpBy(
        key -> {
          var row = view.get(key);
          if (CountedObject.isOne(key)) {
            long size = row.map(found -> CountedObject.bytes(key[0], found)).orElse(ABSENT);
            sizes.put(ByteBuffer.wrap(key), size);
          }
          return row;
        });
  }

  /** The size that was found; null if the row was not looked up. */
  @Nullable Long size(byte[] key) {
    return sizes.get(ByteBuffer.wrap(key));
  }
}
