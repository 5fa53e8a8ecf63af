package coffer.node.index.row;

import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** A snapshot of one group's rows, for decisions and reads. */
public interface IndexView {

  Optional<byte[]> get(byte[] key);

  /**
   * Opens a cursor over the rows whose keys are less than {@code end}; the caller closes it. There
   * is none without an end: in search of the next row, the database steps over every deleted one,
   * also over those of other keys and buckets.
   */
  RowCursor cursorUpTo(byte[] end);

  /** Opens a cursor that ends with the rows that have a prefix; the caller closes it. */
  default RowCursor cursor(byte[] prefix) {
    return cursorUpTo(RowKeys.prefixEnd(prefix));
  }

  /** The buckets as of the snapshot or of a later applied entry, if they are kept in memory. */
  default Optional<BucketOutlines> outlines() {
    return Optional.empty();
  }

  /** Empty if there is no such bucket. A view that caches stamps need not read the row. */
  default Optional<BucketStamp> stamp(String bucket) {
    return get(RowKeys.bucket(bucket)).map(BucketStamp::of);
  }

  /** Whether a row has the prefix. */
  default boolean hasAny(byte[] prefix) {
    try (var cursor = cursor(prefix)) {
      cursor.seek(prefix);
      return cursor.valid();
    }
  }

  /** Visits keys and values of the rows with a prefix, and returns their number. */
  default int forEach(byte[] prefix, BiConsumer<byte[], byte[]> visitor) {
    int count = 0;
    try (var cursor = cursor(prefix)) {
      for (cursor.seek(prefix); cursor.on(prefix); cursor.next()) {
        visitor.accept(cursor.key(), cursor.value());
        count++;
      }
    }
    return count;
  }

  /** The same rows, with point lookups replaced by {@code get}. */
  default IndexView lookingUpBy(Function<byte[], Optional<byte[]>> get) {
    return lookingUpBy(get, this::stamp);
  }

  /** The same rows, with the lookups of stamps replaced too. */
  default IndexView lookingUpBy(
      Function<byte[], Optional<byte[]>> get, Function<String, Optional<BucketStamp>> stamp) {
    var below = this;
    return new IndexView() {
      @Override
      public Optional<byte[]> get(byte[] key) {
        return get.apply(key);
      }

      @Override
      public Optional<BucketStamp> stamp(String bucket) {
        return stamp.apply(bucket);
      }

      @Override
      public RowCursor cursorUpTo(byte[] end) {
        return below.cursorUpTo(end);
      }

      @Override
      public Optional<BucketOutlines> outlines() {
        return below.outlines();
      }
    };
  }
}
