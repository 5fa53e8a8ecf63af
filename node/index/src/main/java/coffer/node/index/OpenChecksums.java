package coffer.node.index;

import coffer.kms.envelope.SealedKey;
import coffer.node.index.database.IndexRows;
import coffer.node.index.decision.SealingDecisions;
import coffer.node.index.group.StoredAnswers;
import coffer.node.index.record.SealingProgress;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.PositionCodec;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.SealingCodec;
import coffer.node.index.row.UploadCodec;
import coffer.node.index.row.VersionRow;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.encryption.PartKeys;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * The search of one replica for checksums under KMS keys that are not sealed. All methods block,
 * and throw for a damaged row.
 */
@NullMarked
public record OpenChecksums(String group, Snapshots rows) {
  /** In the order of their keys. */
  private static final List<Byte> KINDS =
      List.of(RowKeys.OBJECT, RowKeys.UPLOAD, RowKeys.COMPLETED, RowKeys.VERSION);

  /** A group with fewer rows is searched in a moment. */
  private static final int FEW_ROWS = 10_000;

  /** The rows of a group. */
  public interface Snapshots {
    <T> T read(Function<IndexView, T> reader);
  }

  /**
   * A version, an upload or a completion with open checksums.
   *
   * @param completion the sealed key of a completed upload
   */
  public record Finding(StreamOwner owner, Optional<SealedKey> completion) {}

  /**
   * @param bytes of the rows that were read
   * @param next the row key of the next page; empty after the last
   */
  public record Page(List<Finding> found, long bytes, Optional<byte[]> next) {}

  /** One for each replica of a node. */
  public static List<OpenChecksums> of(IndexNode index) {
    return index.replicas().stream()
        .map(replica -> new OpenChecksums(replica.group(), ((IndexRows) replica.rows())::read))
        .toList();
  }

  public SealingProgress progress() {
    return rows.read(SealingCodec::of);
  }

  /** The number of entries that the group's log has had. */
  public long age() {
    return rows.read(view -> PositionCodec.of(view).index());
  }

  /** Whether the group has few rows, and none with an open checksum. */
  public boolean isSmallAndSealed() {
    return rows.read(view -> isSealed(view, new byte[0], FEW_ROWS));
  }

  /**
   * Reads one snapshot, so that it misses no object that is renamed or becomes an older version.
   */
  public boolean isSealed(Bucket bucket) {
    return rows.read(view -> isSealed(view, id(bucket), Long.MAX_VALUE));
  }

  /** Whether an answer that is kept for the repetition of a call has an open checksum. */
  public boolean areInAnswers() {
    return rows.read(view -> StoredAnswers.anyMatch(view, SealingDecisions::isOpenUnderKms));
  }

  /** The next bucket by name. */
  public Optional<Bucket> bucketAfter(String name) {
    return rows.read(
        view -> {
          try (var cursor = view.cursor(RowKeys.kind(RowKeys.BUCKET))) {
            cursor.seek(RowKeys.bucket(name + "\0"));
            return cursor.on(RowKeys.kind(RowKeys.BUCKET))
                ? Optional.of(BucketCodec.decode(RowKeys.nameIn(cursor.key()), cursor.value()))
                : Optional.empty();
          }
        });
  }

  /**
   * @param from a row key; an empty one for the first page
   */
  public Page page(Bucket bucket, byte[] from) {
    return rows.read(view -> page(view, bucket, from));
  }

  private static Page page(IndexView view, Bucket bucket, byte[] from) {
    var found = new ArrayList<Finding>();
    long bytes = 0;
    int left = GroupRows.PAGE_ROWS;
    for (byte kind : KINDS) {
      var prefix = RowKeys.join(RowKeys.kind(kind), id(bucket));
      try (var cursor = view.cursor(prefix)) {
        cursor.seek(Arrays.compareUnsigned(from, prefix) > 0 ? from : prefix);
        for (; cursor.on(prefix); cursor.next()) {
          if (left-- == 0) {
            return new Page(found, bytes, Optional.of(cursor.key()));
          }
          var row = cursor.value();
          bytes += row.length;
          if (isOpen(view, cursor.key(), row)) {
            found.add(finding(bucket, cursor.key(), row));
          }
        }
      }
    }
    return new Page(found, bytes, Optional.empty());
  }

  private static boolean isSealed(IndexView view, byte[] bucketId, long rowsMax) {
    long left = rowsMax;
    for (byte kind : KINDS) {
      var prefix = RowKeys.join(RowKeys.kind(kind), bucketId);
      try (var cursor = view.cursor(prefix)) {
        for (cursor.seek(prefix); cursor.on(prefix); cursor.next()) {
          if (left-- == 0 || isOpen(view, cursor.key(), cursor.value())) {
            return false;
          }
        }
      }
    }
    return true;
  }

  private static boolean isOpen(IndexView view, byte[] rowKey, byte[] row) {
    var bucketId = HexFormat.of().formatHex(rowKey, 1, 1 + RowKeys.ID_BYTES);
    return switch (rowKey[0]) {
      case RowKeys.COMPLETED -> SealingDecisions.keyOfOpenCompletion(row).isPresent();
      case RowKeys.UPLOAD -> {
        var name = RowKeys.uploadName(rowKey);
        var record = UploadCodec.decode(text(name.key()), name.uploadId(), row);
        var group = RowKeys.uploadGroup(text(name.key()), name.uploadId());
        var open = new AtomicBoolean();
        if (usesKms(record.upload().encryption(), record.upload().headers())) {
          view.forEach(
              RowKeys.extents(bucketId, group), noting(open, Optional.of(record.sealedKey())));
        }
        yield open.get();
      }
      default -> object(rowKey, row).filter(object -> isOpen(view, bucketId, object)).isPresent();
    };
  }

  private static boolean isOpen(IndexView view, String bucketId, ObjectRow object) {
    var info = object.info();
    var open = new AtomicBoolean(SealingDecisions.isOpenUnderKms(info));
    if (!open.get() && usesKms(info.encryption(), info.headers())) {
      object.forEachExtent(view, bucketId, noting(open, object.sealedKey()));
    }
    return open.get();
  }

  private static BiConsumer<byte[], byte[]> noting(AtomicBoolean open, Optional<SealedKey> shared) {
    return (_, extent) ->
        open.compareAndSet(false, ExtentCodec.decode(extent, shared).hasOpenChecksum());
  }

  private static boolean usesKms(ObjectEncryption encryption, Map<String, String> headers) {
    return encryption.algorithm().usesKms() || !PartKeys.of(headers).isEmpty();
  }

  private static Finding finding(Bucket bucket, byte[] rowKey, byte[] row) {
    if (rowKey[0] == RowKeys.OBJECT || rowKey[0] == RowKeys.VERSION) {
      var object = object(rowKey, row).orElseThrow();
      return new Finding(
          StreamOwner.version(bucket, object.info().key(), object.versionOrNull().id()),
          Optional.empty());
    }
    var name = RowKeys.uploadName(rowKey);
    return new Finding(
        StreamOwner.upload(bucket, text(name.key()), name.uploadId()),
        rowKey[0] == RowKeys.COMPLETED
            ? SealingDecisions.keyOfOpenCompletion(row)
            : Optional.empty());
  }

  /** Empty for a delete marker. */
  private static Optional<ObjectRow> object(byte[] rowKey, byte[] row) {
    return rowKey[0] == RowKeys.OBJECT
        ? Optional.of(ObjectRow.decode(text(RowKeys.objectName(rowKey)), row))
        : VersionRow.decode(text(RowKeys.versionName(rowKey)), row).object();
  }

  private static byte[] id(Bucket bucket) {
    return HexFormat.of().parseHex(bucket.id());
  }

  private static String text(byte[] key) {
    return new String(key, StandardCharsets.UTF_8);
  }
}
