package coffer.node.index;

import coffer.node.index.database.SavedRows;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.StoredValues;
import coffer.store.bucket.Bucket;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** One bucket in a backup, read for {@link ObjectRestore}. */
public final class SavedBucket {
  /** Few enough that what they replace fits into the same entry of the log. */
  private static final int PAGE = 200;

  /** More than an extent's row can have, with its inline ciphertext and sealed key. */
  private static final int EXTENT_BYTES = 64 << 10;

  private final SavedRows rows;
  private final StoredValues values;
  private final byte[] stored;
  private final Bucket bucket;

  /** A receiver of a few versions, in the order of their rows. */
  @FunctionalInterface
  public interface Pages {
    void accept(List<SavedVersion> page) throws IOException;
  }

  SavedBucket(SavedRows rows, StoredValues values, String name, byte[] stored) throws IOException {
    this.values = values;
    this.rows = rows;
    this.stored = stored;
    bucket =
        BucketCodec.decode(
            name,
            values
                .readable(RowKeys.bucket(name), stored)
                .orElseThrow(
                    () -> new IOException("the row of bucket " + name + " was changed on a disk")));
  }

  /** Not authenticated yet. */
  public Bucket bucket() {
    return bucket;
  }

  /** The bucket's row, for {@link ObjectRestore#bucket}. */
  public byte[] row() {
    return stored;
  }

  /**
   * Visits the objects whose keys begin with a prefix; then, in other pages, their older versions
   * and delete markers, the newest of each key first.
   *
   * @return the number of rows left out, since they were changed on a disk
   */
  public int forEachPage(String prefix, Pages visitor) throws IOException {
    return forEachPage(RowKeys.object(bucket.id(), prefix), visitor)
        + forEachPage(
            RowKeys.join(RowKeys.versions(bucket.id()), RowKeys.escaped(RowKeys.utf8(prefix))),
            visitor);
  }

  private int forEachPage(byte[] prefix, Pages visitor) throws IOException {
    var page = new ArrayList<SavedVersion>();
    var unreadable = new int[1];
    rows.forEach(
        prefix,
        (key, value) -> {
          SavedVersion.of(rows, values, bucket, key, value)
              .ifPresentOrElse(page::add, () -> unreadable[0]++);
          if (page.size() == PAGE) {
            visitor.accept(List.copyOf(page));
            page.clear();
          }
        });
    if (!page.isEmpty()) {
      visitor.accept(page);
    }
    return unreadable[0];
  }

  /** The rows of a page without their extents, for {@link ObjectRestore#plan}. */
  public static byte[] encode(List<SavedVersion> page) {
    var encoded = new RowChanges();
    page.forEach(version -> encoded.put(version.rowKey(), version.stored()));
    return encoded.encode();
  }

  /**
   * Visits the rows of versions of one page with their extents, for {@link ObjectRestore#write}. A
   * version's row is in the batch of its extents, unless they fill a batch by themselves.
   */
  public static void forEachBatch(List<SavedVersion> page, SavedIndex.Batches visitor)
      throws IOException {
    var batch = new RowBatch(visitor);
    for (var version : page) {
      batch.reserve((version.extents() + 1L) * EXTENT_BYTES);
      version.forEachExtent(batch::add);
      batch.add(version.rowKey(), version.stored());
    }
    batch.end();
  }
}
