package coffer.node.index;

import coffer.node.index.database.SavedRows;
import coffer.node.index.record.Extent;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.StoredValues;
import coffer.node.runtime.rocksdb.DamagedDatabase;
import coffer.node.runtime.scratch.Scratch;
import coffer.store.replication.ProgressRows;
import coffer.store.replication.StrandedBuckets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The rows of one group in a backup, as {@link IndexBackup#checkpoint} saved them. {@link
 * IndexBackup#restore} authenticates the rows, and counts those that it refuses.
 */
public final class SavedIndex implements AutoCloseable {
  /**
   * The kinds that belong to the group that was saved, and not to its data: the position in its
   * log, garbage, members, and calls. So do the outboxes and the batch jobs, which come after the
   * last of these: a restored store must not send old events or run old tasks again.
   */
  private static final List<Byte> LEFT_OUT =
      List.of(
          RowKeys.META,
          RowKeys.GARBAGE,
          RowKeys.GARBAGE_BLOB,
          RowKeys.MEMBER,
          RowKeys.FOUNDER,
          RowKeys.CALLS,
          RowKeys.PROOF);

  /** How far replication has got. With these rows, a restored store would resume its scans. */
  private static final List<byte[]> OF_SENDERS =
      List.of(RowKeys.keyRing(ProgressRows.ROWS), RowKeys.keyRing(StrandedBuckets.ROWS));

  private final SavedRows rows;
  private final StoredValues values;

  /** A receiver of encoded rows. */
  @FunctionalInterface
  public interface Batches {
    void accept(byte[] rows) throws IOException;
  }

  /**
   * @param folder with the files of the checkpoint
   * @param rowKeys as {@link IndexBackup#rowKeys}
   * @throws IOException when one is missing or damaged
   */
  public SavedIndex(Path folder, List<byte[]> rowKeys) throws IOException {
    values = StoredValues.under(rowKeys);
    rows = new SavedRows(folder);
  }

  /** Visits the blobs that the intact rows of one table name, in a checkpoint that is damaged. */
  public static void forBlobsOfDamaged(
      Path table, List<byte[]> rowKeys, Consumer<Extent.Blob> visitor) throws IOException {
    var values = StoredValues.under(rowKeys);
    try (var database = new DamagedDatabase(table.resolveSibling(""))) {
      database.forEachValueOf(
          table,
          key -> key[0] == RowKeys.EXTENT,
          (key, stored) -> blob(values, key, stored, visitor));
    }
  }

  /**
   * Counts the rows that a restore would refuse, because their authentication code is wrong.
   *
   * @param unbound whether rows may lack a code
   */
  public long forgedRows(boolean unbound) throws IOException {
    var count = new long[1];
    rows.forEach(
        new byte[0],
        (key, stored) -> {
          if (key[0] < RowKeys.PROOF
              && !LEFT_OUT.contains(key[0])
              && values.authentic(key, stored, unbound).isEmpty()) {
            count[0]++;
          }
        });
    return count[0];
  }

  /** Visits the blobs that objects and uploads consist of; some several times. */
  public void forEachBlob(Consumer<Extent.Blob> visitor) throws IOException {
    rows.forEach(RowKeys.kind(RowKeys.EXTENT), (key, stored) -> blob(values, key, stored, visitor));
  }

  /**
   * As {@link #forEachBlob}, in steps, for the rows in one table file of the folder. What an
   * unchanged table has in a later checkpoint is at most the same.
   *
   * @param after what the last step returned; empty for the first
   * @param bytes of the rows that one step reads
   * @return empty after the last step
   */
  public Optional<byte[]> forSomeBlobsOf(
      Path table, byte[] after, long bytes, Consumer<Extent.Blob> visitor) throws IOException {
    return rows.forSomeOf(
        table,
        RowKeys.kind(RowKeys.EXTENT),
        after,
        bytes,
        (key, stored) -> blob(values, key, stored, visitor));
  }

  private static void blob(
      StoredValues values, byte[] key, byte[] stored, Consumer<Extent.Blob> visitor) {
    values.readable(key, stored).flatMap(ExtentCodec::blobOf).ifPresent(visitor);
  }

  /** Number of buckets. */
  public long buckets() throws IOException {
    return count(RowKeys.BUCKET);
  }

  /** Number of objects, without older versions. */
  public long objects() throws IOException {
    return count(RowKeys.OBJECT);
  }

  private long count(byte kind) throws IOException {
    var count = new long[1];
    rows.forEach(RowKeys.kind(kind), (key, stored) -> count[0]++);
    return count[0];
  }

  /** Visits the rows of objects, versions and uploads after a {@link #lastKey}. */
  public void forEachDataBatchAfter(byte[] key, Batches visitor) throws IOException {
    forEachDataBatch(key, (any, stored) -> false, visitor);
  }

  /**
   * Visits the undamaged rows of objects, versions and uploads, for {@link IndexBackup#restore}.
   */
  public void forEachDataBatch(SavedDamage leftOut, Batches visitor) throws IOException {
    forEachDataBatch(new byte[0], leftOut::has, visitor);
  }

  private void forEachDataBatch(byte[] after, BiPredicate<byte[], byte[]> leftOut, Batches visitor)
      throws IOException {
    var batch = new RowBatch(visitor);
    for (byte kind = after.length == 0 ? 0 : after[0]; kind <= RowKeys.PROOF; kind++) {
      if (kind != RowKeys.BUCKET && kind != RowKeys.KEY_RING && !LEFT_OUT.contains(kind)) {
        rows.forEach(
            RowKeys.kind(kind),
            after,
            (key, stored) -> {
              if (!leftOut.test(key, stored)) {
                batch.add(key, stored);
              }
            });
      }
    }
    batch.end();
  }

  /** The key of the last row in a batch. */
  public static byte[] lastKey(byte[] batch) {
    return RowChanges.decode(batch).rows().lastKey();
  }

  /**
   * Visits the rows of KMS keys and identities, and then those of buckets, for {@link
   * IndexBackup#restore}. Written last, so that nothing of a restore shows before all of it is
   * there.
   *
   * @param leftOut id of a row of the key ring that is not restored
   */
  public void forEachNameBatch(String leftOut, Batches visitor) throws IOException {
    var batch = new RowBatch(visitor);
    var without = RowKeys.keyRing(leftOut);
    rows.forEach(
        RowKeys.kind(RowKeys.KEY_RING),
        (key, stored) -> {
          if (!Arrays.equals(key, without)
              && OF_SENDERS.stream().noneMatch(prefix -> RowKeys.startsWith(key, prefix))) {
            batch.add(key, stored);
          }
        });
    rows.forEach(RowKeys.kind(RowKeys.BUCKET), batch::add);
    batch.end();
  }

  /** Whether a batch is one of {@link #forEachNameBatch}. */
  public static boolean isNameBatch(byte[] batch) {
    var rows = RowChanges.decode(batch);
    return rows.touches(RowKeys.KEY_RING) || rows.touches(RowKeys.BUCKET);
  }

  /** The names of the buckets in a batch. */
  public static List<String> bucketsIn(byte[] batch) {
    return RowChanges.decode(batch).ofKind(RowKeys.BUCKET).keySet().stream()
        .map(RowKeys::nameIn)
        .toList();
  }

  /** The objects, versions and uploads that consist of any of these blobs. */
  public SavedDamage damage(Predicate<String> lost, Scratch scratch) throws IOException {
    return new SavedDamage(rows, values, lost, scratch);
  }

  /** The bucket of this name, if the group has it. */
  public Optional<SavedBucket> bucket(String name) throws IOException {
    var stored = rows.get(RowKeys.bucket(name));
    return stored.isEmpty()
        ? Optional.empty()
        : Optional.of(new SavedBucket(rows, values, name, stored.get()));
  }

  /**
   * The row of a key in the region's group, for {@link ObjectRestore#keyRow}.
   *
   * @param arn as {@link SavedVersion#keyArn}
   */
  public Optional<byte[]> keyRow(String arn) throws IOException {
    var parts = arn.split("[:/]");
    var name = parts.length < 3 ? "" : parts[parts.length - 3] + "/" + parts[parts.length - 1];
    for (var id :
        arn.isEmpty() ? List.of(KeyRestore.STORE_KEY) : List.of("key/" + name, "key-v2/" + name)) {
      var key = RowKeys.keyRing(id);
      var found = rows.get(key);
      if (found.isPresent()) {
        return Optional.of(new RowChanges().put(key, found.get()).encode());
      }
    }
    return Optional.empty();
  }

  @Override
  public void close() {
    rows.close();
  }
}
