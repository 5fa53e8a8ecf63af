package coffer.node.index.salvage;

import coffer.node.index.database.VitalRowFile;
import coffer.node.index.database.VitalRows;
import coffer.node.index.decision.RestoreDecision;
import coffer.node.index.log.LogPosition;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.PositionCodec;
import coffer.node.index.row.RowBinding;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.RowName;
import coffer.node.index.row.StoredValues;
import coffer.node.index.row.VersionRow;
import coffer.node.runtime.rocksdb.DamagedDatabase;
import coffer.node.runtime.scratch.Scratch;
import coffer.node.runtime.scratch.ScratchTable;
import coffer.store.bucket.Bucket;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Fills a new database from the three sources of a group's rows. The second copy has the last word
 * on the vital rows up to its index, then the log on each row that it changes, then the tables.
 */
final class RowMerge {
  private final NewRows rows;
  private final StoredValues values;
  private final RowBinding binding;
  private final Scratch scratch;
  private final ScratchTable loggedKeys;

  /** The index up to which the second copy is used. */
  private long copied = VitalRowFile.INCOMPLETE;

  private byte[] previousVersion = {};

  RowMerge(NewRows rows, StoredValues values, Scratch scratch) {
    this.rows = rows;
    this.values = values;
    binding = values.bindings().getFirst();
    this.scratch = scratch;
    loggedKeys = scratch.table();
  }

  /** Adds the second copy, if the log continues it, and the log. Returns their position. */
  LogPosition add(VitalRowFile copy, UsableLog log) throws IOException {
    var end = copy.read(_ -> {});
    if (end.index() >= log.after()) {
      copied = end.index();
      if (!copy.read(rows::apply).equals(end)) {
        throw new IOException("the disk has lost another block: try again");
      }
    }
    log.forEach(this::addLogged);
    var position = new LogPosition(log.end().term(), Math.max(copied, log.end().index()));
    put(RowKeys.meta(), PositionCodec.encode(position));
    return position;
  }

  private void addLogged(long index, RowChanges changes) throws IOException {
    for (var row : changes.rows().entrySet()) {
      var key = row.getKey();
      if (index > copied || !VitalRows.includes(key[0])) {
        loggedKeys.put(key, 0);
        rows.set(key, row.getValue().map(value -> binding.bind(key, value)));
      }
    }
  }

  /**
   * Adds the other rows, and returns the number of losses that it has reported.
   *
   * @param lostAndFound makes a bucket with the given ID
   */
  long addTables(
      DamagedDatabase tables,
      UsableLog log,
      Function<String, Bucket> lostAndFound,
      Consumer<String> report)
      throws IOException {
    var kinds =
        Stream.concat(
            Losses.RESTORED_KINDS.stream(),
            Stream.of(RowKeys.FOUNDER, RowKeys.OUTBOX, RowKeys.JOB));
    var losses = new Losses(report, kinds.filter(kind -> !isCopied(kind)).toList());
    for (var span : log.lost()) {
      losses.add(
          ("entries %d to %d of the log are lost: the uploads, deletions and changes of locks in"
                  + " them are undone%s")
              .formatted(
                  span.after() + 1,
                  span.last(),
                  span.last() <= copied
                      ? ""
                      : "; review the latest changes of users, policies, KMS keys and buckets"
                          + " before clients connect"));
    }
    // The node derives its counts and its list of blobs again.
    Predicate<byte[]> settled =
        key -> key[0] == RowKeys.META || isCopied(key[0]) || loggedKeys.contains(key);
    for (var id :
        new Salvage(rows, values, settled, scratch, losses).from(tables).lostBucketIds()) {
      var bucket = lostAndFound.apply(id);
      put(RowKeys.bucket(bucket.name()), BucketCodec.encode(bucket));
      losses.add(
          "the name, owner and settings of a bucket are lost, Object Lock included: its objects are"
              + " in "
              + bucket.name());
    }
    rows.forEach(
        RowKeys.kind(RowKeys.VERSION), (key, stored) -> hideIfExposed(key, stored, losses));
    return losses.count();
  }

  private boolean isCopied(byte kind) {
    return copied != VitalRowFile.INCOMPLETE && VitalRows.includes(kind);
  }

  /** An older version must not pass for the latest one, or for a delete marker, that is lost. */
  private void hideIfExposed(byte[] key, byte[] stored, Losses losses) throws IOException {
    var versions = Arrays.copyOf(key, key.length - Long.BYTES);
    if (Arrays.equals(versions, previousVersion)) {
      return;
    }
    previousVersion = versions;
    var bucketId = RowName.of(key).bucketId();
    var name = new String(RowKeys.versionName(key), StandardCharsets.UTF_8);
    var object = values.readable(key, stored).flatMap(row -> VersionRow.decode(name, row).object());
    if (object.isPresent() && !rows.has(RowKeys.object(bucketId, name))) {
      var marker = RestoreDecision.markerAbove(object.get());
      put(RowKeys.version(bucketId, name, marker.version().order()), marker.encode());
      losses.ofRow("hidden by a new delete marker, because what followed it is lost", key);
    }
  }

  private void put(byte[] key, byte[] value) throws IOException {
    rows.put(key, binding.bind(key, value));
  }
}
