package coffer.node.index;

import coffer.kms.envelope.SealedKey;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowCursor;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.UploadCodec;
import coffer.node.index.row.VersionRow;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The reader of a bucket's {@link VersionBlobs}. Each method adds what is at the cursor to the
 * page, and returns the number of rows that it has read.
 *
 * @param onDamage receives the failures of damaged rows
 */
record VersionBlobsReader(String bucketId, Consumer<CorruptRowException> onDamage) {
  int upload(IndexView view, RowCursor cursor, List<VersionBlobs> page) {
    var name = RowKeys.uploadName(cursor.key());
    var key = text(name.key());
    var blobs = new ArrayList<GroupRows.BlobRow>();
    var sealedKeys = new ArrayList<SealedKey>();
    int parts = 0;
    boolean damaged = false;
    try {
      sealedKeys.add(UploadCodec.decode(key, name.uploadId(), cursor.value()).sealedKey());
      var group = RowKeys.uploadGroup(key, name.uploadId());
      parts = view.forEach(RowKeys.extents(bucketId, group), addingTo(blobs, sealedKeys));
    } catch (CorruptRowException failure) {
      onDamage.accept(failure);
      damaged = true;
    }
    page.add(
        new VersionBlobs(
            key, Optional.empty(), Optional.of(name.uploadId()), blobs, sealedKeys, damaged));
    return 1 + parts;
  }

  int object(IndexView view, RowCursor cursor, List<VersionBlobs> page) {
    var key = text(RowKeys.objectName(cursor.key()));
    return version(view, key, () -> Optional.of(ObjectRow.decode(key, cursor.value())), page);
  }

  int olderVersion(IndexView view, RowCursor cursor, List<VersionBlobs> page) {
    var key = text(RowKeys.versionName(cursor.key()));
    return version(view, key, () -> VersionRow.decode(key, cursor.value()).object(), page);
  }

  /**
   * @param row empty for a delete marker
   */
  private int version(
      IndexView view, String key, Supplier<Optional<ObjectRow>> row, List<VersionBlobs> page) {
    var blobs = new ArrayList<GroupRows.BlobRow>();
    var sealedKeys = new ArrayList<SealedKey>();
    var versionId = Optional.<String>empty();
    int extents = 0;
    boolean damaged;
    try {
      var object = row.get();
      if (object.isEmpty()) {
        return 1;
      }
      versionId = Optional.of(object.get().versionOrNull().id());
      object.get().sealedKey().ifPresent(sealedKeys::add);
      extents = object.get().forEachExtent(view, bucketId, addingTo(blobs, sealedKeys));
      damaged = extents < object.get().extents();
    } catch (CorruptRowException failure) {
      onDamage.accept(failure);
      damaged = true;
    }
    page.add(new VersionBlobs(key, versionId, Optional.empty(), blobs, sealedKeys, damaged));
    return 1 + extents;
  }

  private static BiConsumer<byte[], byte[]> addingTo(
      List<GroupRows.BlobRow> blobs, List<SealedKey> sealedKeys) {
    return (key, extent) -> {
      GroupRows.blobRow(key, extent).ifPresent(blobs::add);
      ExtentCodec.ownSealedKey(extent).ifPresent(sealedKeys::add);
    };
  }

  private static String text(byte[] key) {
    return new String(key, StandardCharsets.UTF_8);
  }
}
