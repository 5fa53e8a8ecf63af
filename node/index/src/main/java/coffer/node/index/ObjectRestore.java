package coffer.node.index;

import coffer.kms.envelope.SealedKey;
import coffer.kms.key.KeyStates;
import coffer.kms.ring.KeyRing;
import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.node.index.database.IndexRows;
import coffer.node.index.decision.RestoredObjects;
import coffer.node.index.record.Extent;
import coffer.node.index.record.RestorePlacement;
import coffer.node.index.record.StreamOrigin;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.KeyRingCodec;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.StoredValues;
import coffer.node.index.row.VersionRow;
import coffer.store.bucket.Bucket;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The writing of a {@link SavedBucket}'s objects to a bucket that is in use. Their ciphertext and
 * keys stay as they are; their rows get the bucket's id and {@link NewIds}.
 */
public final class ObjectRestore {
  /** Stands for the sealed key of an extent's owner, which stays where it is. */
  private static final Optional<SealedKey> OWNERS =
      Optional.of(new SealedKey(SealedKey.Purpose.STORE, "", Map.of(), new byte[0]));

  private final Function<String, IndexRows> replicas;
  private final IndexCalls calls;
  private final StoredValues values;

  /** Gives the value of a saved row; empty if it was changed. */
  private final BiFunction<byte[], byte[], Optional<byte[]>> authentic;

  /**
   * The bucket that gets objects.
   *
   * @param group has its rows
   * @param overwrite whether objects that it has are replaced
   */
  public record Target(String bucket, String bucketId, String group, boolean overwrite) {}

  ObjectRestore(
      Function<String, IndexRows> replicas,
      IndexCalls calls,
      StoredValues values,
      BiFunction<byte[], byte[], Optional<byte[]>> authentic) {
    this.replicas = replicas;
    this.calls = calls;
    this.values = values;
    this.authentic = authentic;
  }

  /** The bucket in {@link SavedBucket#row}; empty if that was changed. */
  public Optional<Bucket> bucket(String name, byte[] stored) {
    return authentic.apply(RowKeys.bucket(name), stored).map(row -> BucketCodec.decode(name, row));
  }

  /** The row in {@link SavedIndex#keyRow}; empty if that was changed. */
  public Optional<KeyRing.Row> keyRow(byte[] encoded) {
    var row = RowChanges.decode(encoded).rows().firstEntry();
    return authentic
        .apply(row.getKey(), row.getValue().orElseThrow())
        .map(value -> KeyRingCodec.decode(row.getKey(), value));
  }

  /**
   * What would become of each version, by this node's replica. Blocks.
   *
   * @param page as {@link SavedBucket#encode} made it
   */
  public List<RestorePlacement> plan(Target target, NewIds ids, byte[] page, KeyStates keys) {
    var rows = new RowChanges();
    RowChanges.decode(page)
        .rows()
        .forEach(
            (key, stored) ->
                move(
                    key,
                    values
                        .readable(key, stored.orElseThrow())
                        .orElseThrow(
                            () -> new CorruptRowException("a saved row under another root key")),
                    target,
                    ids,
                    rows));
    return replicas
        .apply(target.group)
        .read(view -> objects(target, ids, rows).plan(view, keys::isEnabled));
  }

  /**
   * Writes versions, whose blobs are there.
   *
   * @param batch of {@link SavedBucket#forEachBatch}
   * @return number of rows left out, since they were changed on the disk
   */
  public CompletionStage<Integer> write(Target target, NewIds ids, byte[] batch) {
    var saved = RowChanges.decode(batch);
    var rows = new RowChanges();
    saved
        .rows()
        .forEach(
            (key, stored) ->
                authentic
                    .apply(key, stored.orElseThrow())
                    .ifPresent(value -> move(key, value, target, ids, rows)));
    int refused = saved.rows().size() - rows.rows().size();
    // Extents that come ahead of their owner need no decision: their group is new.
    var encoded =
        saved.touches(RowKeys.OBJECT) || saved.touches(RowKeys.VERSION)
            ? objects(target, ids, rows).encode()
            : rows.encode();
    return calls
        .call(target.group, new IndexCall.Restore(encoded), IndexReply.Done.class)
        .thenApply(done -> refused);
  }

  private static RestoredObjects objects(Target target, NewIds ids, RowChanges rows) {
    return new RestoredObjects(
        target.bucket, target.bucketId, target.overwrite, Instant.ofEpochMilli(ids.millis()), rows);
  }

  private static void move(byte[] key, byte[] value, Target target, NewIds ids, RowChanges to) {
    switch (key[0]) {
      case RowKeys.OBJECT -> {
        var name = SavedVersion.keyIn(key);
        to.put(
            RowKeys.object(target.bucketId, name),
            regrouped(ObjectRow.decode(name, value), ids).encode());
      }
      case RowKeys.VERSION -> {
        var name = SavedVersion.keyIn(key);
        var row = VersionRow.decode(name, value);
        to.put(
            RowKeys.version(target.bucketId, name, row.version().order()),
            row.object().map(object -> VersionRow.of(regrouped(object, ids))).orElse(row).encode());
      }
      case RowKeys.EXTENT -> {
        int middle = 1 + RowKeys.ID_BYTES;
        var from = HexFormat.of().formatHex(key, 1, middle);
        var group = HexFormat.of().formatHex(key, middle, middle + RowKeys.ID_BYTES);
        var extent = moved(ExtentCodec.decode(value, OWNERS), from, target.bucketId, ids);
        to.put(
            RowKeys.extent(target.bucketId, ids.group(group), RowKeys.extentNumber(key)),
            ExtentCodec.encode(extent, OWNERS));
      }
      default -> throw new IllegalArgumentException("not a row of an object");
    }
  }

  private static ObjectRow regrouped(ObjectRow row, NewIds ids) {
    return new ObjectRow(
        row.info(),
        ids.group(row.group()),
        row.extents(),
        row.lastNumber(),
        row.parted(),
        row.sealedKey(),
        row.version());
  }

  private static Extent moved(Extent extent, String from, String to, NewIds ids) {
    return new Extent(
        extent.partNumber(),
        extent.plainLength(),
        extent.streamId(),
        extent.sealedKey(),
        extent.wrappedKey(),
        StreamOrigin.moved(extent, from, to),
        switch (extent.location()) {
          case Extent.Inline inline -> inline;
          case Extent.Blob(var id, var length) -> new Extent.Blob(ids.blob(id), length);
        },
        extent.etag(),
        extent.checksum(),
        extent.lastModified());
  }
}
