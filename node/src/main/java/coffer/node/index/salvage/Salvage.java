package coffer.node.index.salvage;

import coffer.kms.stage.Reason;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowBinding;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.RowName;
import coffer.node.index.row.VersionRow;
import coffer.node.runtime.rocksdb.DamagedDatabase;
import coffer.node.runtime.scratch.Scratch;
import coffer.node.runtime.scratch.ScratchTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/** Copies the intact rows of a damaged checkpoint into a new database. It needs no root key. */
public final class Salvage implements DamagedDatabase.Visitor {
  /** Objects cannot be read without these rows, so an earlier state is better than none. */
  private static final List<String> KEY_ROWS = List.of("store-key", "key/", "key-v2/");

  private final RocksDB rows;
  private final WriteOptions writing;
  private final Losses losses;
  private final ScratchTable usedGroups;
  private final Set<String> bucketIds = new HashSet<>();
  private final Set<String> lostBucketIds = new TreeSet<>();

  /**
   * @param losses the number of sentences that were reported
   * @param lostBucketIds the buckets that have objects, but no row of their own any more
   */
  public record Result(long losses, Set<String> lostBucketIds) {
    public static final Result NO_LOSS = new Result(0, Set.of());
  }

  @FunctionalInterface
  private interface RowStep {
    void apply(byte[] key, byte[] stored) throws RocksDBException;
  }

  private Salvage(RocksDB rows, WriteOptions writing, Scratch scratch, Consumer<String> report) {
    this.rows = rows;
    this.writing = writing;
    losses = new Losses(report);
    usedGroups = scratch.table();
  }

  /**
   * Blocks.
   *
   * @param damaged a folder as {@link DamagedDatabase} needs it
   * @param target an empty folder
   * @param report receives a sentence for each loss
   */
  public static Result run(Path damaged, Path target, Scratch scratch, Consumer<String> report)
      throws IOException {
    try (var source = new DamagedDatabase(damaged);
        var options = new Options().setCreateIfMissing(true).setMaxOpenFiles(64);
        var writing = new WriteOptions().setDisableWAL(true);
        var flush = new FlushOptions().setWaitForFlush(true);
        var rows = RocksDB.open(options, target.toString())) {
      var salvage = new Salvage(rows, writing, scratch, report);
      source.read(salvage);
      salvage.removeIncompleteObjects();
      rows.flush(flush);
      return new Result(salvage.losses.count(), salvage.lostBucketIds);
    } catch (RocksDBException failed) {
      throw notWritten(failed);
    }
  }

  @Override
  public void row(byte[] key, byte[] stored, boolean doubtful) throws IOException {
    boolean kept = !doubtful || !grantsAccess(key);
    if (doubtful) {
      losses.ofRow(
          (kept ? "kept, although" : "left out, because") + " it may have been changed or deleted",
          key);
    }
    if (key[0] == RowKeys.BUCKET) {
      var bucket = BucketCodec.decode(RowKeys.nameIn(key), RowBinding.unchecked(stored));
      losses.addBucket(bucket.id(), bucket.name());
      if (kept) {
        bucketIds.add(bucket.id());
      }
    }
    try {
      if (kept) {
        rows.put(writing, key, stored);
      }
    } catch (RocksDBException failed) {
      throw notWritten(failed);
    }
  }

  private static boolean grantsAccess(byte[] key) {
    return key[0] == RowKeys.BUCKET
        || (key[0] == RowKeys.KEY_RING
            && KEY_ROWS.stream().noneMatch(RowKeys.nameIn(key)::startsWith));
  }

  @Override
  public void lostValue(byte[] key) {
    losses.ofRow("left out, its row is damaged", key);
  }

  @Override
  public void gap(byte[] from, byte[] to) {
    losses.ofRange(from, to);
  }

  /** Removes the objects that lack an extent, and then the extents that belong to nothing. */
  private void removeIncompleteObjects() throws RocksDBException {
    forEach(
        RowKeys.kind(RowKeys.OBJECT),
        (key, stored) ->
            keepIfComplete(
                key, ObjectRow.decode(RowName.of(key).name(), RowBinding.unchecked(stored))));
    forEach(
        RowKeys.kind(RowKeys.VERSION),
        (key, stored) -> {
          var object =
              VersionRow.decode(RowName.of(key).name(), RowBinding.unchecked(stored)).object();
          if (object.isPresent()) {
            keepIfComplete(key, object.get());
          }
        });
    forEach(
        RowKeys.kind(RowKeys.UPLOAD),
        (key, stored) -> {
          var upload = RowKeys.uploadName(key);
          var name = new String(upload.key(), StandardCharsets.UTF_8);
          use(RowName.of(key).bucketId(), RowKeys.uploadGroup(name, upload.uploadId()));
        });
    forEach(
        RowKeys.kind(RowKeys.EXTENT),
        (key, stored) -> {
          if (!usedGroups.contains(Arrays.copyOf(key, key.length - Integer.BYTES))) {
            rows.delete(writing, key);
          }
        });
  }

  private void keepIfComplete(byte[] key, ObjectRow object) throws RocksDBException {
    var bucketId = RowName.of(key).bucketId();
    var extents = RowKeys.extents(bucketId, object.group());
    // A renamed object can return under its old name, and two objects must never share extents.
    boolean shared = object.extents() > 0 && usedGroups.contains(extents);
    if (!shared && forEach(extents, (extent, stored) -> {}) == object.extents()) {
      use(bucketId, object.group());
    } else {
      rows.delete(writing, key);
      losses.ofRow(
          shared
              ? "left out, it is kept under another name or version"
              : "left out, its data is lost",
          key);
    }
  }

  private void use(String bucketId, String group) {
    usedGroups.put(RowKeys.extents(bucketId, group), 0);
    if (!bucketIds.contains(bucketId)) {
      lostBucketIds.add(bucketId);
    }
  }

  /** Returns the number of rows with the prefix. */
  private long forEach(byte[] prefix, RowStep step) throws RocksDBException {
    long count = 0;
    try (var cursor = rows.newIterator()) {
      for (cursor.seek(prefix);
          cursor.isValid() && RowKeys.startsWith(cursor.key(), prefix);
          cursor.next()) {
        step.apply(cursor.key(), cursor.value());
        count++;
      }
      cursor.status();
    }
    return count;
  }

  private static IOException notWritten(RocksDBException cause) {
    return new IOException("cannot write the salvaged index: " + Reason.of(cause), cause);
  }
}
